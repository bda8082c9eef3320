import type { Queryable } from '../../results/core/query.js';
import { hasImportedRuns } from '../../results/core/run-filters.js';

/** A table for pages and reports. Its rows are objects with a value for each column. */
export interface FindingsTable {
  readonly title: string;
  /** Explains the columns. */
  readonly about: string;
  /** Takes the place of `about` if runs were imported, because it is not known how they were measured. */
  readonly aboutImported?: string;
  /** Returns no rows, or throws MissingData, if the dataset has no data for the table. */
  rows(data: Queryable): Promise<FindingsRow[]>;
}

export type FindingsRow = Readonly<Record<string, Cell>>;
export type Cell = string | number | null;

export async function aboutTable({ about, aboutImported }: FindingsTable, data: Queryable): Promise<string> {
  return aboutImported && (await hasImportedRuns(data)) ? aboutImported : about;
}

export function cellText(cell: Cell): string {
  return typeof cell === 'number' ? cell.toLocaleString('en-US') : (cell ?? '–');
}

/** Returns the names of the columns that have a value in at least one row. */
export function filledColumns(rows: readonly FindingsRow[]): string[] {
  return Object.keys(rows[0] ?? {}).filter((name) => rows.some((row) => row[name] !== null));
}
