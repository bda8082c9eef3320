// Reads the CSV file of a table as text, without opening its dataset. A missing file has no rows.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import type { TableDef } from './schema.js';

export type CsvRow = Record<string, string | null>;

export function readRows(folder: string, { file }: TableDef, { skipsDamaged = false } = {}): CsvRow[] {
  const path = join(folder, file);
  if (!existsSync(path)) return [];
  return parse(readFileSync(path), {
    bom: true,
    columns: true,
    skip_records_with_error: skipsDamaged,
    cast: (text, { quoting }) => (text || quoting ? text : null),
  });
}

/** For a dataset that is about to be replaced, and may be damaged. */
export function readIntactRows(folder: string, table: TableDef): CsvRow[] {
  return readRows(folder, table, { skipsDamaged: true });
}
