import type { DuckDBResult, DuckDBVector } from '@duckdb/node-api';
import { duckdb } from '../common/bundled/duckdb.js';

const { DuckDBTypeId, JSDuckDBValueConverter } = duckdb;

/**
 * Reads a query's result into one array per column, and stops once it has more than `maxRows` rows. Integers become JavaScript numbers
 * if they fit, except that columns named `…_ns` keep bigint if their type has 64 bits or more.
 * @param ifNull replaces null in columns of the types FLOAT, DOUBLE, INTEGER (or narrower) and BIGINT, except in those that keep bigint
 */
export async function readColumns(result: DuckDBResult, maxRows: number, ifNull: null | number) {
  const names = result.deduplicatedColumnNames();
  const columns: unknown[][] = names.map(() => []);
  let rowCount = 0;
  while (rowCount <= maxRows) {
    const chunk = await result.fetchChunk();
    if (!chunk?.rowCount) break;
    for (const [i, column] of columns.entries())
      append(column, chunk.getColumnVector(i), names[i]!.endsWith('_ns'), ifNull);
    rowCount += chunk.rowCount;
  }
  return { names, columns, rowCount };
}

/** Turns the result of `readColumns` into an object for each row. */
export function toRows<R extends object>({
  names,
  columns,
  rowCount,
}: Awaited<ReturnType<typeof readColumns>>): R[] {
  // copying one object is several times as fast as building each from its entries
  const emptyRow: Record<string, unknown> = Object.fromEntries(names.map((name) => [name, null]));
  const rows = Array.from({ length: rowCount }, () => ({ ...emptyRow }));
  for (const [i, name] of names.entries()) {
    const column = columns[i] ?? [];
    let index = 0;
    for (const row of rows) row[name] = column[index++];
  }
  return rows as R[];
}

/** Private fields of a DuckDB vector. They are read directly, because the public methods are several times slower. */
interface VectorInternals {
  /** Has a bit for each value; 0 means null. If `data` is null, no value is null. */
  readonly validity: { readonly mask: { readonly data: BigUint64Array | null } };
  readonly items: ArrayLike<number> | BigInt64Array;
  /** Has a 16-byte entry for each string. The entry holds a short string itself, or the address of a long one. */
  readonly dataView: DataView;
}

/** Vectors of these types hold JavaScript numbers in `items`, which need no conversion. */
const NUMBER_TYPES = /^(U?(TINYINT|SMALLINT|INTEGER)|FLOAT|DOUBLE)$/;

function append(column: unknown[], vector: DuckDBVector, keepBigint: boolean, ifNull: null | number): void {
  const { type, itemCount } = vector;
  const { items } = vector as unknown as VectorInternals;
  // each type has its own loop, so that V8 does not box the numbers
  if (NUMBER_TYPES.test(DuckDBTypeId[type.typeId])) {
    const hasValue = validityOf(vector);
    const numbers = items as ArrayLike<number>;
    for (let i = 0; i < itemCount; i++) column.push(hasValue(i) ? numbers[i] : ifNull);
  } else if (type.typeId === DuckDBTypeId.BIGINT && !keepBigint) {
    const hasValue = validityOf(vector);
    for (let i = 0; i < itemCount; i++) column.push(hasValue(i) ? toSafeNumber(items[i]) : ifNull);
  } else if (type.typeId === DuckDBTypeId.VARCHAR) {
    const stringAt = stringsOf(vector);
    for (let i = 0; i < itemCount; i++) column.push(stringAt(i));
  } else {
    for (let i = 0; i < itemCount; i++) {
      const value = JSDuckDBValueConverter(vector.getItem(i), type, JSDuckDBValueConverter as never);
      column.push(keepBigint ? value : toSafeNumber(value));
    }
  }
}

function validityOf(vector: DuckDBVector): (i: number) => boolean {
  const { data } = (vector as unknown as VectorInternals).validity.mask;
  const bits = data && new Uint32Array(data.buffer, data.byteOffset);
  return (i) => !bits || ((bits[i >>> 5]! >>> (i & 31)) & 1) === 1;
}

/** Returns the values of a vector of `NUMBER_TYPES` that has no nulls. */
export function numbersOf(vector: DuckDBVector): ArrayLike<number> {
  return (vector as unknown as VectorInternals).items as ArrayLike<number>;
}

/** Returns a function that reads a vector of strings at an index. */
export function stringsOf(vector: DuckDBVector): (i: number) => string | null {
  const hasValue = validityOf(vector);
  const stringAt = cachedStringReader(vector, (vector as unknown as VectorInternals).dataView);
  return (i) => (hasValue(i) ? stringAt(i) : null);
}

/** Turns a bigint into a number, unless that would change its value. Does the same in lists, maps and structs. */
function toSafeNumber(value: unknown): unknown {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (Array.isArray(value)) return value.map(toSafeNumber);
  if (value?.constructor !== Object) return value;
  const fields = Object.entries(value).map(([name, field]) => [
    name,
    name.endsWith('_ns') ? field : toSafeNumber(field),
  ]);
  return Object.fromEntries(fields);
}

/** How many strings {@link cachedStringReader} keeps. The number is arbitrary. */
const CACHE_SLOTS = 64;

/** Returns a function that reads the string at an index. Most strings repeat, so they are cached by a hash of their 16-byte entry. */
function cachedStringReader(vector: DuckDBVector, view: DataView): (i: number) => string {
  const cachedIndexes = new Int32Array(CACHE_SLOTS).fill(-1);
  const cachedStrings: string[] = [];
  return (i) => {
    const a = view.getInt32(i * 16, true);
    const b = view.getInt32(i * 16 + 4, true);
    const c = view.getInt32(i * 16 + 8, true);
    const d = view.getInt32(i * 16 + 12, true);
    const slot = (Math.imul(a ^ b ^ c ^ d, 0x9e3779b1) >>> 16) % CACHE_SLOTS;
    const cachedOffset = cachedIndexes[slot]! * 16;
    const isCached =
      cachedOffset >= 0 &&
      a === view.getInt32(cachedOffset, true) &&
      b === view.getInt32(cachedOffset + 4, true) &&
      c === view.getInt32(cachedOffset + 8, true) &&
      d === view.getInt32(cachedOffset + 12, true);
    if (!isCached) {
      cachedIndexes[slot] = i;
      cachedStrings[slot] = vector.getItem(i) as string;
    }
    return cachedStrings[slot]!;
  };
}
