import { join } from 'node:path';
import { OPS, OUTCOMES } from '../vocabulary/outcomes.js';
import { createTable } from './append.js';
import { type Duck, literal, PARQUET_OPTIONS, SAME_BYTES, withSettings } from './duck.js';
import type { TableDef } from './schema.js';

const enumSql = (values: readonly string[]): string => `ENUM(${values.map(literal).join(', ')})`;

/** The types in which two columns of `operations` are written. Parquet stores an ENUM as text, but DuckDB need not hash it for each row. */
export const OPERATION_ENUMS = { op: enumSql(OPS), outcome: enumSql(OUTCOMES) };

/** Writes the file of a table, in the order of `sortedBy`. `source` is what follows FROM in SQL: a table or a subquery. */
export async function writeTable(
  duck: Duck,
  { file, sortedBy }: TableDef,
  folder: string,
  source: string,
): Promise<void> {
  const order = sortedBy.map((column) => `"${column}"`).join(', ') || 'rowid';
  const [rows, path] = [`FROM ${source} ORDER BY ${order}`, join(folder, file)];
  if (file.endsWith('.csv'))
    await duck.connection.run(`COPY (${rows}) TO ${literal(path)} (FORMAT csv, HEADER)`);
  else await copyToParquet(duck, rows, path);
}

/** DuckDB marks a column as required if its plan happens to prove that it has no nulls. Then equal rows would give different bytes. */
export async function copyToParquet(
  duck: Duck,
  select: string,
  path: string,
  options = PARQUET_OPTIONS,
): Promise<void> {
  await withSettings(duck, { disabled_optimizers: 'statistics_propagation' }, () =>
    duck.connection.run(`COPY (${select}) TO ${literal(path)} (${options})`),
  );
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
