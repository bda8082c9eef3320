import type { Estimate } from '../../results/core/interval.js';
import type { Queryable } from '../../results/core/query.js';
import { number } from '../words.js';

/** A table for pages and reports. Its rows are objects with a value for each column. */
export interface FindingsTable {
  readonly title: string;
  /** Explains the columns. */
  readonly about: string;
  /** Returns no rows, or throws MissingData, if the dataset has no data for the table. */
  rows(data: Queryable): Promise<FindingsRow[]>;
}

export type FindingsRow = Readonly<Record<string, Cell>>;
export type Cell = string | number | null;

/** Returns a cell as text, such as `0.97 (0.95 to 1.00)` for an estimate with its interval. */
export function cellText(cell: Cell | Estimate): string {
  if (cell === null) return '–';
  if (typeof cell === 'string') return cell;
  if (typeof cell === 'number') return cell.toLocaleString('en-US');
  const { value, low, high } = cell;
  const format = (one: number) => (one >= 10 ? number(one) : one.toFixed(2));
  const interval = low === null || high === null ? '' : ` (${format(low)} to ${format(high)})`;
  return `${format(value)}${interval}`;
}

/** Returns the names of the columns that have a value in at least one row. */
export function filledColumns(rows: readonly FindingsRow[]): string[] {
  return Object.keys(rows[0] ?? {}).filter((name) => rows.some((row) => row[name] !== null));
}
