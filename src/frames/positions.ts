import type { Series } from 'danfojs-node';
import { UserError, unknownName } from '../common/errors.js';
import {
  type Content,
  type FrameOrSeries,
  type Label,
  type LazyColumn,
  lazyColumn,
  valuesOf,
} from './cells.js';
import { isSeries, labelKey, valuesForRows } from './labels.js';
import { brief } from './options.js';
import { isMissing } from './values.js';

/** Selects rows or columns, in the forms that danfojs accepts: positions, labels, a range such as `['1:3']`, or a mask of booleans. */
export type Selector = readonly (string | number | boolean)[] | Series;

function itemsOf(selector: Selector): readonly unknown[] {
  if (Array.isArray(selector)) return selector;
  if (isSeries(selector)) return valuesOf(selector);
  throw new UserError(
    `expected an array or a Series, such as frame.node.eq('leader'), received ${brief(selector)}`,
  );
}

/** If the selector is a mask, returns its value for each row of `table`. Returns other selectors unchanged. */
export function alignMask(table: FrameOrSeries, selector: Selector, method: string): Selector {
  // a mask that was made from a frame without rows has no booleans to tell it by
  const needsMatch = isMask(itemsOf(selector)) || (isSeries(selector) && selector.shape[0] === 0);
  return needsMatch ? (valuesForRows(table, selector, method) as boolean[]) : selector;
}

/** To suggest a label in place of an unknown one (“did you mean …?”), at most this many labels are searched. */
const MAX_LABELS = 1000;

export function valuesAt<T>(values: readonly T[], positions: readonly number[]): T[] {
  if (typeof values[0] === 'number') return numbersAt(values as readonly number[], positions) as T[];
  const result = new Array(positions.length);
  for (let i = 0; i < positions.length; i++) result[i] = values[positions[i]!];
  return result;
}

/** A copy of {@link valuesAt} for numbers only. In a function that sees all types, V8 would box each number, which is slow. */
function numbersAt(values: readonly number[], positions: readonly number[]): number[] {
  const result = new Array(positions.length);
  for (let i = 0; i < positions.length; i++) result[i] = values[positions[i]!];
  return result;
}

export function selectRows({ columns, cells, index, keys }: Content, positions: readonly number[]): Content {
  const select = (column: LazyColumn) => lazyColumn(() => valuesAt(column(), positions));
  return {
    columns,
    cells: cells.map(select),
    rowCount: positions.length,
    index: index ? valuesAt(index, positions) : positions,
    keys: keys && { ...keys, cells: keys.cells.map(select) },
  };
}

export function selectColumns({ columns, cells, ...rest }: Content, positions: readonly number[]): Content {
  return { ...rest, columns: valuesAt(columns, positions), cells: valuesAt(cells, positions) };
}

/** Returns the positions that an argument of `iloc` selects. `[1, 2]`, `['1:3']` and `[false, true, true]` are equivalent. */
export function positionsOf(selector: Selector, length: number): number[] {
  const items = itemsOf(selector);
  const [, from, to] = (items.length === 1 && /^(-?\d*):(-?\d*)$/.exec(String(items[0]))) || [];
  if (from !== undefined) return [...new Array(length).keys()].slice(Number(from), Number(to || length));
  if (isMask(items)) {
    if (items.length !== length) throw new UserError(`expected ${length} booleans, received ${items.length}`);
    const positions: number[] = [];
    for (let i = 0; i < length; i++) if (items[i]) positions.push(i);
    return positions;
  }
  const positions = items.slice() as number[];
  const invalid = positions.find((i) => !(Number.isInteger(i) && i >= 0 && i < length));
  if (invalid !== undefined)
    throw new UserError(`there is no row or column ${invalid}: there are ${length}, counted from 0`);
  return positions;
}

/** Returns the positions that an argument of `loc` selects. The range `a:c` ends before c. Labels may be quoted. `noun` is for errors. */
export function positionsOfLabels(selector: Selector, given: readonly Label[], noun: string): number[] {
  const items = itemsOf(selector);
  const labels = (given[0] as unknown) instanceof Date ? (given.map(labelKey) as Label[]) : given;
  if (isMask(items)) return positionsOf(selector, labels.length);
  // building a map pays off only if several labels are looked up. It is filled in reverse, so a repeated label gets its first position
  const positions = items.length > 1 && new Map(labels.map((label, i) => [label, i] as const).reverse());
  const find = (label: Label) => (positions ? (positions.get(label) ?? -1) : labels.indexOf(label));
  const positionOf = (label: Label) => {
    const unquoted = String(label).replace(/^(['"`])(.*)\1$/, '$2');
    const asNumber = unquoted === '' ? Number.NaN : Number(unquoted);
    let found = find(labelKey(label) as Label);
    for (const form of [unquoted, asNumber]) if (found < 0) found = find(form);
    if (found < 0) throw unknownName(noun, unquoted, labels.slice(0, MAX_LABELS).map(String));
    return found;
  };
  const wanted = items as Label[];
  const [from, to] = String(wanted[0]).split(':');
  if (wanted.length > 1 || to === undefined || labels.includes(wanted[0]!)) return wanted.map(positionOf);
  return [...labels.keys()].slice(from ? positionOf(from) : 0, to ? positionOf(to) : labels.length);
}

/** In a mask, a missing value counts as false. For example, `fault_confirmed` is missing in runs without a fault. */
export function isMask(items: readonly unknown[]): boolean {
  return items.length > 0 && items.every((one) => typeof one === 'boolean' || isMissing(one));
}

/** `at` is often called for each row, so the positions of the labels are kept. */
const positionsByLabels = new WeakMap<readonly Label[], Map<unknown, number>>();

/** Returns the position of one row, for `at`. A repeated label has its first position. */
export function positionOfLabel({ index, rowCount }: Content, label: Label): number {
  if (!index && Number.isInteger(label)) return positionsOf([label], rowCount)[0]!;
  if (!index) throw new UserError(`there is no row ${brief(label)}: the labels are numbers, counted from 0`);
  if (!positionsByLabels.has(index))
    positionsByLabels.set(index, new Map(index.map((one, i) => [labelKey(one), i] as const).reverse()));
  const position = positionsByLabels.get(index)!.get(labelKey(label));
  if (position === undefined)
    throw unknownName('label', String(label), index.slice(0, MAX_LABELS).map(String));
  return position;
}
