import type { Queryable } from '../../results/core/query.js';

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

export function cellText(cell: Cell): string {
  return typeof cell === 'number' ? cell.toLocaleString('en-US') : (cell ?? '–');
}

/** Returns the names of the columns that have a value in at least one row. */
export function filledColumns(rows: readonly FindingsRow[]): string[] {
  return Object.keys(rows[0] ?? {}).filter((name) => rows.some((row) => row[name] !== null));
}
