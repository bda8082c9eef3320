import { UserError } from '../../common/errors.js';
import { isMissing } from '../../frames/values.js';

interface DanfoTable {
  readonly columns: readonly string[];
  readonly index: readonly (string | number)[];
  readonly values: readonly unknown[];
  readonly ndim: number;
  /** The values of each column. For a Series, a flat array of its values. */
  readonly getColumnData: readonly unknown[];
}

/** The result of `groupby`. It is not a table, but `TableLike` accepts it, so that users get our helpful error instead of the compiler's. */
interface Groups {
  readonly ngroups: number;
}

/** A table for `show` and `plot`: the rows of a query, or a danfojs object. */
export type TableLike = readonly object[] | DanfoTable | Groups;

export type QueryResult = readonly object[] | DanfoTable;

export const rowCountOf = (table: QueryResult): number =>
  isFrame(table) ? table.index.length : table.length;

/** The type of a row of a table. `0 extends 1 & T` is true only for the type `any`, which many results of danfojs have. */
export type RowOfTable<T> = 0 extends 1 & T
  ? Record<string, unknown>
  : T extends readonly (infer R)[]
    ? R
    : T extends { readonly columns: readonly (infer Name)[] }
      ? { [name in Name & string]: unknown }
      : Record<string, unknown>;

/** Whether this is a danfojs DataFrame or Series, of any version. */
export function isFrame(value: unknown): value is DanfoTable {
  return typeof value === 'object' && value !== null && 'ndim' in value && 'columns' in value;
}

export function isGroups(value: unknown): value is Groups {
  return typeof value === 'object' && value !== null && 'ngroups' in value;
}

export type Columns = ReadonlyMap<string, readonly unknown[]>;

/** Returns the columns by name, plus the row labels if they are text, as after `describe()`. @throws UserError if not given a table */
export function tableColumns(table: unknown): Columns {
  if (isFrame(table)) {
    const { columns, index, getColumnData, ndim } = table;
    const cells = ndim === 1 ? [getColumnData] : (getColumnData as readonly (readonly unknown[])[]);
    const labelColumn = ['index', 'label'].find((name) => !columns.includes(name)) ?? 'row label';
    // danfojs calls unnamed columns `0`, `1`, `2`. JavaScript sorts such keys first in an object, so a row would begin with them instead
    // of its label. They are therefore renamed to `value`, `value 1` and `value 2`.
    const areUnnamed = columns.every((name, i) => name === String(i));
    const displayName = (name: string, i: number) => (areUnnamed ? `value${i === 0 ? '' : ` ${i}`}` : name);
    const entries = columns.map((name, i) => [displayName(name, i), cells[i]!] as const);
    // an unnamed Series, such as the result of `valueCounts()`, also keeps its labels, because only they say what the values belong to
    const isLabelled = (ndim === 1 && columns[0] === '0') || index.some((label) => typeof label === 'string');
    return new Map(isLabelled ? [[labelColumn, index], ...entries] : entries);
  }
  const rows = tableRows(table);
  const names = new Set(rows.flatMap((row) => Object.keys(row)));
  return new Map([...names].map((name) => [name, rows.map((row) => bigintToNumber(row[name]))]));
}

/** Like {@link tableColumns}, but an unnamed column is also found by the name that `columns` has for it, such as `0`. */
export function columnsByAnyName(table: unknown): Columns {
  const shown = tableColumns(table);
  if (!isFrame(table)) return shown;
  const cells = [...shown.values()].slice(shown.size - table.columns.length);
  return new Map([...shown, ...table.columns.map((name, i) => [name, cells[i]!] as const)]);
}

/** Returns the rows of a table. From a danfojs object, returns at most `maxRows` rows, with null in place of missing values. */
export function tableRows(table: unknown, maxRows = Infinity): readonly Record<string, unknown>[] {
  if (isFrame(table)) {
    const columns = [...tableColumns(table)];
    return Array.from({ length: Math.min(table.index.length, maxRows) }, (_, row) =>
      Object.fromEntries(columns.map(([name, cells]) => [name, isMissing(cells[row]) ? null : cells[row]])),
    );
  }
  if (Array.isArray(table) && table.every((row) => typeof row === 'object' && row !== null)) return table;
  throw new UserError(
    `expected a table, received ${describeValue(table)}\nA table is the rows of data.sql(…), or a danfojs frame`,
  );
}

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'a list of values that are not rows';
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (isGroups(value)) return 'groups, which still need an aggregate such as .col([…]).mean()';
  return `${value.constructor?.name ?? 'an object'}`;
}

export const bigintToNumber = (value: unknown) => (typeof value === 'bigint' ? Number(value) : value);

export type DataRow = Record<string, unknown>;

/** Converts a row for Vega, which has no bigint. Missing values become null. */
export function toVegaRow(row: object): DataRow {
  const forVega = (value: unknown) => (isMissing(value) ? null : bigintToNumber(value));
  return Object.fromEntries(Object.entries(row).map(([name, value]) => [name, forVega(value)]));
}
