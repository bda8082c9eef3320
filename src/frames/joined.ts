import type { DataFrame, Series } from 'danfojs-node';
import { UserError, unknownName } from '../common/errors.js';
import {
  type Content,
  type ContentInit,
  contentOf,
  type FrameOrSeries,
  fromContent,
  type GroupKeys,
  type Label,
  lazyColumn,
} from './cells.js';
import { areSameIds, createKeys, groupIds, keysDiffer, stackKeys } from './group-keys.js';
import { isTable, labelKey, otherGroupsAfterReset } from './labels.js';
import { checkOptions } from './options.js';
import { selectRows, valuesAt } from './positions.js';
import { type Danfo, isMissing, normalizeColumn, positionsById, rowIds } from './values.js';

/** Which rows a join keeps if their keys are not in the other frame: none (`inner`), those of one frame, or all (`outer`). */
export type JoinType = (typeof JOIN_TYPES)[number];
const JOIN_TYPES = ['inner', 'left', 'right', 'outer'] as const;

/** Keys that repeat in both frames multiply the rows. More than this would end the process for lack of memory. */
const MAX_JOINED_ROWS = 30_000_000;

/** Stands for “no matching row” in a list of row positions. No array has a value at -1, so the cells there are missing values. */
const NO_ROW = -1;

/** Joins two frames. Rows keep the order of the left frame, or of the right one in a right join. Repeated column names are numbered. */
export function joinFrames(left: DataFrame, right: DataFrame, on: string[], how: JoinType): ContentInit {
  if (!JOIN_TYPES.includes(how)) throw unknownName('kind of join', String(how), JOIN_TYPES);
  const keysOf = (frame: DataFrame): unknown[][] => on.map((name) => frame['$getColumnData'](name, false));
  const [leftKeys, rightKeys] = [keysOf(left), keysOf(right)];
  for (const [i, name] of on.entries()) checkKeys(name, leftKeys[i]!, rightKeys[i]!);
  const ids = rowIds(leftKeys.map((values, i) => values.concat(rightKeys[i]!)));
  const leftCount = leftKeys[0]!.length;
  const [leftIds, rightIds] = [ids.slice(0, leftCount), ids.slice(leftCount)];
  const pairs = how === 'right' ? matchRows(rightIds, leftIds, how) : matchRows(leftIds, rightIds, how);
  const [leftRows, rightRows] = how === 'right' ? [pairs[1], pairs[0]] : pairs;

  const nonKeyColumns = (frame: DataFrame, rows: readonly number[]) => {
    const { columns, cells } = contentOf(frame);
    const pick = (i: number) => lazyColumn(() => normalizeColumn(valuesAt(cells[i]!(), rows)));
    return columns.flatMap((name, i) => (on.includes(name) ? [] : [{ name, values: pick(i) }]));
  };
  const nonKeys = [...nonKeyColumns(left, leftRows), ...nonKeyColumns(right, rightRows)];
  const keys = leftKeys.map((values, i) =>
    normalizeColumn(
      leftRows.map((row, pair) => (row === NO_ROW ? rightKeys[i]![rightRows[pair]!] : values[row])),
    ),
  );
  const isGroupedByKeys = (frame: DataFrame) =>
    String(contentOf(frame).keys?.names.toSorted()) === String(on.toSorted());
  return {
    keys: [left, right].every(isGroupedByKeys) ? createKeys(on, keys) : undefined,
    columns: uniqueNames([...on, ...nonKeys.map(({ name }) => name)], '_'),
    cells: [...keys, ...nonKeys.map(({ values }) => values)],
  };
}

/** Refuses keys that can never be equal, such as 1 and '1'. */
function checkKeys(name: string, ...sides: (readonly unknown[])[]): void {
  const [left, right] = sides.map((values) => {
    const value = values.find((one) => !isMissing(one));
    return value instanceof Date ? 'Date' : value === undefined ? undefined : typeof value;
  });
  if (left && right && left !== right)
    throw new UserError(
      `merge: the key ${name} is a ${left} in the left frame and a ${right} in the right one: give both the same type, as with .asType('${name}', 'string')`,
    );
}

/** Takes the key ids of the rows of two frames, and pairs rows with equal ids. Returns the pairs as two parallel arrays of positions. */
function matchRows(first: readonly number[], second: readonly number[], how: JoinType): [number[], number[]] {
  const rowsById = positionsById(second);
  const count = first.reduce((sum, id) => sum + (rowsById[id]?.length ?? 0), 0);
  if (count > MAX_JOINED_ROWS)
    throw new UserError(
      `merge: keys that repeat in both frames give ${count} rows: name more keys, or use SQL`,
    );
  const [firsts, seconds]: [number[], number[]] = [[], []];
  first.forEach((id, row) => {
    for (const other of rowsById[id] ?? (how === 'inner' ? [] : [NO_ROW])) {
      firsts.push(row);
      seconds.push(other);
    }
  });
  if (how !== 'outer') return [firsts, seconds];
  const firstIds = new Set(first);
  const unmatched = [...second.keys()].filter((row) => !firstIds.has(second[row]!));
  return [firsts.concat(unmatched.map(() => NO_ROW)), seconds.concat(unmatched)];
}

/** The type of our `concat`. Deriving it from danfojs would be circular, because the build patches danfojs's types to use it. */
export interface Concat {
  (options: { dfList: DataFrame[]; axis: 0 | 1 }): DataFrame;
  (options: { dfList: (DataFrame | Series)[]; axis: 0 | 1 }): DataFrame | Series;
}

/** Replaces danfojs's `concat`. The original wrongly changes its first frame, and turns frames with a single column into a Series. */
export function createConcat({ DataFrame, Series }: Danfo): Concat {
  return (options) => {
    checkOptions('concat', options, ['dfList', 'axis']);
    const { dfList, axis = 0 } = options;
    if (!Array.isArray(dfList) || dfList.length === 0 || !dfList.every(isTable))
      throw new UserError('concat: expected one or more frames, as in { dfList: [first, second], axis: 0 }');
    const areSeries = dfList.every(({ ndim }) => ndim === 1);
    const content = axis === 1 ? sideBySide(dfList) : oneBelowAnother(dfList, areSeries);
    const Class = areSeries && content.cells.length === 1 ? Series : DataFrame;
    return fromContent<DataFrame | Series>(Class, content) as DataFrame;
  };
}

const labelsOf = (table: FrameOrSeries): readonly Label[] => table['$index'];

/** Rows keep their labels, as in pandas. Labels cannot repeat in danfojs, so the rows are numbered anew if they would. */
function oneBelowAnother(tables: readonly FrameOrSeries[], areSeries: boolean): ContentInit {
  const contents = tables.map(contentOf);
  const stacked = {
    ...stack(areSeries ? contents.map((one) => ({ ...one, columns: contents[0]!.columns })) : contents),
    keys: stackKeys(contents),
  };
  const seen = new Set<unknown>();
  const isNew = (label: Label) => seen.size < seen.add(labelKey(label)).size;
  const areNumbered = contents.every(({ index }) => !index);
  return !areNumbered && tables.every((one) => labelsOf(one).every(isNew))
    ? { ...stacked, index: tables.flatMap(labelsOf) }
    : stacked;
}

/** Stacks rows without their labels, matching columns by name. Gaps are filled with missing values. */
export function stack(contents: readonly Content[]): ContentInit & { columns: string[] } {
  const rowCount = contents.reduce((sum, one) => sum + one.rowCount, 0);
  const byName = new Map<string, unknown[]>();
  let start = 0;
  for (const content of contents) {
    for (const [i, name] of content.columns.entries()) {
      const [all, values] = [byName.get(name) ?? new Array(rowCount), content.cells[i]!()];
      for (let row = 0; row < values.length; row++) all[start + row] = values[row];
      byName.set(name, all);
    }
    start += content.rowCount;
  }
  return { columns: [...byName.keys()], cells: [...byName.values()].map(normalizeColumn), rowCount };
}

/** Matches rows by their labels, as pandas does. A table that lacks a label gets missing values in that row. */
function sideBySide(tables: readonly FrameOrSeries[]): ContentInit {
  const contents = tables.map(contentOf);
  const columns = uniqueNames(contents.flatMap((one) => one.columns));
  const [firstKeys, ...otherKeys] = contents.flatMap(({ keys }) => keys ?? []);
  const foreignKeys = otherKeys.filter(({ origin }) => origin !== firstKeys!.origin);
  if (foreignKeys.length > 0) {
    const keys = stackKeys(contents);
    if (keys && !keys.isReset) return { ...sideBySideByKeys(contents, keys), columns };
    const isSame = (other: GroupKeys) => areSameIds(...(groupIds(firstKeys!, other) ?? [[0], []]));
    if (!foreignKeys.every(isSame)) {
      if ([firstKeys!, ...otherKeys].some(({ isReset }) => isReset)) throw otherGroupsAfterReset('concat');
      throw keysDiffer('concat', 'dfList has tables with other keys, or with none');
    }
  }
  const lists = tables.map(labelsOf);
  const first = lists[0]!;
  if (lists.every((labels) => labels.length === first.length && labels.every((one, i) => one === first[i])))
    return { ...contents[0]!, columns, cells: contents.flatMap(({ cells }) => cells) };
  const index = [...new Map(lists.flat().map((label) => [labelKey(label), label])).values()];
  const cells = contents.flatMap((content, i) => {
    const positions = new Map(lists[i]!.map((label, row) => [labelKey(label), row]));
    if (positions.size < content.rowCount)
      throw new UserError('concat: rows cannot be matched by labels that repeat: call .resetIndex() first');
    const rows = index.map((label) => positions.get(labelKey(label)) ?? NO_ROW);
    return content.cells.map((column) => normalizeColumn(valuesAt(column(), rows)));
  });
  return { columns, cells, index };
}

/** Matches results of groups by their keys. `stacked` has the keys of all their rows, one table below another. */
function sideBySideByKeys(contents: readonly Content[], stacked: GroupKeys): ContentInit {
  const ids = rowIds(stacked.cells.map((column) => column()));
  let end = 0;
  const idLists = contents.map(({ rowCount }) => {
    end += rowCount;
    return ids.slice(end - rowCount, end);
  });
  if (idLists.every((list) => areSameIds(list, idLists[0]!)))
    return { ...contents[0]!, cells: contents.flatMap(({ cells }) => cells) };
  const firstRows = positionsById(ids).map(([row]) => row!);
  const cells = contents.flatMap((content, i) => {
    const positions = new Map(idLists[i]!.map((id, row) => [id, row]));
    if (positions.size < content.rowCount) throw keysDiffer('concat', 'has a group twice');
    const rows = firstRows.map((_, id) => positions.get(id) ?? NO_ROW);
    return content.cells.map((column) => normalizeColumn(valuesAt(column(), rows)));
  });
  const { keys } = selectRows({ columns: [], cells: [], rowCount: ids.length, keys: stacked }, firstRows);
  return { cells, keys };
}

/** Makes names unique, as danfojs does. A second `part` becomes `part1`, or `part_1` with the separator `_`. */
function uniqueNames(names: readonly string[], separator = ''): string[] {
  const taken = new Set<string>();
  return names.map((name) => {
    let candidate = name;
    for (let n = 1; taken.has(candidate); n++) candidate = `${name}${separator}${n}`;
    taken.add(candidate);
    return candidate;
  });
}
