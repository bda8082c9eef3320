import { isInstant, toUnixNs } from '../common/instants.js';

export type Danfo = typeof import('danfojs-node');

export function isMissing(value: unknown): boolean {
  return value === undefined || value === null || Number.isNaN(value);
}

/**
 * Converts a column for danfojs, which has no bigints. They become numbers if all of them fit, as durations do. Otherwise they become
 * digits, as Unix times in ns do. Missing values become null. Among numbers they become NaN, as null acts as 0.
 */
export function normalizeColumn(values: readonly unknown[]): unknown[] {
  // loops are faster than `map`, with which V8 would box each number
  const result = new Array(values.length);
  if (everyPresent(values, fitsNumber)) {
    for (let i = 0; i < values.length; i++) result[i] = Number(values[i] ?? Number.NaN);
    return result;
  }
  const areIntegers = everyPresent(values, (value) => typeof value === 'bigint' || Number.isInteger(value));
  for (let i = 0; i < values.length; i++) {
    const value = values[i];
    result[i] = isMissing(value) ? null : areIntegers || typeof value === 'bigint' ? String(value) : value;
  }
  return result;
}

const fitsNumber = (value: unknown) =>
  typeof value === 'number' || (typeof value === 'bigint' && Number.isSafeInteger(Number(value)));

export function everyPresent(values: readonly unknown[], predicate: (value: unknown) => boolean): boolean {
  for (let i = 0; i < values.length; i++) if (!predicate(values[i]) && !isMissing(values[i])) return false;
  return true;
}

export function dtypeOf(values: readonly unknown[]): string {
  if (values.length === 0) return 'undefined';
  if (everyPresent(values, (value) => typeof value === 'number'))
    return values.every(Number.isInteger) ? 'int32' : 'float32';
  if (everyPresent(values, (value) => typeof value === 'boolean')) return 'boolean';
  return everyPresent(values, (value) => value instanceof Date) ? 'datetime' : 'string';
}

export const isDigits = (value: unknown) => typeof value === 'string' && /^-?\d+$/.test(value);

/** Whether a column holds integers that are too long for numbers, such as Unix times in ns. `fillNa` may have put numbers among them. */
export function hasLongIntegers(values: readonly unknown[]): boolean {
  return (
    everyPresent(values, (value) => isDigits(value) || Number.isInteger(value)) &&
    values.some((value) => typeof value === 'string' && value.length >= 16)
  );
}

/** Whether a value has the form that `toJSON` gives a Date. Such texts are in the order of their times, so they need no slow parsing. */
export const isJsonDate = (value: unknown) =>
  typeof value === 'string' &&
  value.length === 24 &&
  value[10] === 'T' &&
  value[19] === '.' &&
  value[23] === 'Z';

/** Prepares a column for `<`. Long integers and instants become numeric, because as text, `'10' < '9'`, and zones would be ignored. */
export function toComparable(values: readonly unknown[]): readonly unknown[] {
  const first = values.find((value) => !isMissing(value));
  const convertAll = (convert: (value: unknown) => unknown) =>
    values.map((value) => (isMissing(value) ? value : convert(value)));
  if (first instanceof Date && dtypeOf(values) === 'datetime') return convertAll(Number);
  if (everyPresent(values, isJsonDate)) return values;
  if (isInstant(first) && everyPresent(values, isInstant)) return convertAll(toUnixNs);
  return hasLongIntegers(values) ? convertAll((value) => BigInt(value as string)) : values;
}

/** Returns the positions of the values, in the order that sorts them. Missing values come last. */
export function sortedPositions(values: readonly unknown[], ascending = true): number[] {
  const keys = toComparable(values);
  const direction = ascending ? 1 : -1;
  const positions = [...values.keys()];
  const present = positions.filter((position) => !isMissing(values[position]));
  present.sort((i, j) => {
    const [a, b] = [keys[i] as number, keys[j] as number];
    return a < b ? -direction : a > b ? direction : 0;
  });
  return present.concat(positions.filter((position) => isMissing(values[position])));
}

/** Takes columns, and groups the positions of equal rows: the rows a, b, a give `[[0, 2], [1]]`. Groups are ordered by their first row. */
export function groupEqualRows(cells: readonly (readonly unknown[])[]): number[][] {
  return positionsById(rowIds(cells));
}

/** Returns the positions of each id: `[[0, 2], [1]]` for `[0, 1, 0]`. For small ids, an array is several times as fast as a map. */
export function positionsById(ids: readonly number[]): number[][] {
  const positions: number[][] = [];
  ids.forEach((id, position) => {
    positions[id] ??= [];
    positions[id].push(position);
  });
  return positions;
}

/** Takes columns, and returns an id for each row, counting from 0. Equal rows get the same id. */
export function rowIds(cells: readonly (readonly unknown[])[]): number[] {
  const [first = [], ...others] = cells.map((values) => valueIds(values));
  return others.reduce((combined, next) => {
    const factor = next.reduce((max, id) => Math.max(max, id), 0) + 1;
    return valueIds(combined.map((id, position) => id * factor + next[position]!));
  }, first);
}

function valueIds(values: readonly unknown[]): number[] {
  const idByValue = new Map<unknown, number>();
  return values.map((value) => {
    const key = value instanceof Date ? value.getTime() : isMissing(value) ? null : value;
    const id = idByValue.get(key) ?? idByValue.size;
    if (id === idByValue.size) idByValue.set(key, id);
    return id;
  });
}

/** Returns the most frequent values, in ascending order. */
export function modesOf(values: readonly unknown[]): unknown[] {
  const counts = frequencies(values);
  const modes = counts.filter(([, count]) => count === counts[0]![1]).map(([value]) => value);
  return sortedPositions(modes).map((position) => modes[position]);
}

/** Counts how often each value occurs, ignoring missing values. The most frequent value comes first. */
export function frequencies(values: readonly unknown[]): [value: unknown, count: number][] {
  return groupEqualRows([values])
    .map((positions): [unknown, number] => [values[positions[0]!], positions.length])
    .filter(([value]) => !isMissing(value))
    .sort(([, a], [, b]) => b - a);
}
