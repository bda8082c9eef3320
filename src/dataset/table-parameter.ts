// Rows from JavaScript that a query reads as a table.

import { UserError } from '../common/errors.js';
import { appendRows } from './append.js';
import type { Duck } from './duck.js';

type Row = Readonly<Record<string, unknown>>;

/** The value of a query parameter that the query names as a table. */
export class TableParameter {
  constructor(
    readonly columns: readonly string[],
    readonly rows: readonly Row[],
    /** Which columns are text if they have no value. Others are then numbers. */
    readonly textColumns: readonly string[],
  ) {}
}

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** Creates a temporary table for each `TableParameter`, and calls `run` with the other parameters. */
export async function withTableParameters<T>(
  duck: Duck,
  parameters: object,
  run: (values: object) => Promise<T>,
): Promise<T> {
  const entries = Object.entries(parameters);
  const tables = entries.filter(([, value]) => value instanceof TableParameter);
  if (tables.length === 0) return run(parameters);
  try {
    for (const [name, table] of tables) await createTemporaryTable(duck, name, table);
    return await run(Object.fromEntries(entries.filter((entry) => !tables.includes(entry))));
  } finally {
    for (const [name] of tables) await duck.connection.run(`DROP TABLE IF EXISTS temp.${quoted(name)}`);
  }
}

async function createTemporaryTable(
  duck: Duck,
  table: string,
  { columns, rows, textColumns }: TableParameter,
): Promise<void> {
  if (columns.length === 0) throw new UserError(`${table} has no rows, so its columns are not known`);
  const typeOf = (name: string) =>
    typeOfColumn(table, name, rows) ?? (textColumns.includes(name) ? 'VARCHAR' : 'DOUBLE');
  const definitions = columns.map((name) => `${quoted(name)} ${typeOf(name)}`);
  await duck.connection.run(`CREATE TEMP TABLE ${quoted(table)} (${definitions.join(', ')})`);
  await appendRows(duck, { columns: columns.map((name) => ({ name })) }, table, rows);
}

function typeOfColumn(table: string, name: string, rows: readonly Row[]): string | undefined {
  const types = new Set(rows.flatMap((row) => (row[name] == null ? [] : typeOfValue(row[name]))));
  if (types.has('DOUBLE')) types.delete('BIGINT');
  const [type, otherType] = types;
  if (type !== 'other' && !otherType) return type;
  throw new UserError(
    `the column ${name} of ${table} cannot be read by SQL\nExpected: only numbers, only texts, only booleans or only dates`,
  );
}

function typeOfValue(value: unknown): string {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? 'BIGINT' : 'DOUBLE';
  if (value instanceof Date) return 'TIMESTAMP';
  const types: Record<string, string> = { bigint: 'BIGINT', string: 'VARCHAR', boolean: 'BOOLEAN' };
  return types[typeof value] ?? 'other';
}
