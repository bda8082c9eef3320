import { join } from 'node:path';
import { createTable } from './append.js';
import { type Duck, literal, PARQUET_OPTIONS, SAME_BYTES, withSettings } from './duck.js';
import type { TableDef } from './schema.js';

/** Writes the file of a table, in the order of `sortedBy`. `source` is what follows FROM in SQL: a table or a subquery. */
export async function writeTable(
  { connection }: Duck,
  { file, sortedBy }: TableDef,
  folder: string,
  source: string,
): Promise<void> {
  const order = sortedBy.map((column) => `"${column}"`).join(', ') || 'rowid';
  const path = literal(join(folder, file));
  const format = file.endsWith('.csv') ? 'FORMAT csv, HEADER' : PARQUET_OPTIONS;
  await connection.run(`COPY (FROM ${source} ORDER BY ${order}) TO ${path} (${format})`);
}

export async function writeRows(
  duck: Duck,
  table: TableDef,
  folder: string,
  rows: readonly object[],
): Promise<void> {
  if (rows.length === 0) return;
  await createTable(duck, table, 'written', rows);
  await withSettings(duck, SAME_BYTES, () => writeTable(duck, table, folder, 'written'));
  await duck.connection.run('DROP TABLE written');
}
