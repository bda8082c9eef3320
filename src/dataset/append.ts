import type { DuckDBAppender, JS } from '@duckdb/node-api';
import { duckdb } from '../common/bundled/duckdb.js';
import type { Duck } from './duck.js';
import type { Column } from './schema.js';

const { DuckDBDataChunk, DuckDBDataChunkWriter, JSToDuckDBValueConverter } = duckdb;

interface WithColumns {
  readonly columns: readonly { readonly name: string; readonly type: string }[];
}

export async function createTable(
  duck: Duck,
  table: WithColumns,
  name: string,
  rows: readonly object[] = [],
): Promise<void> {
  const columns = table.columns.map((column) => `"${column.name}" ${column.type}`).join(', ');
  await duck.connection.run(`create or replace table ${name} (${columns})`);
  await appendRows(duck, table, name, rows);
}

export async function appendRows(
  duck: Duck,
  { columns }: { readonly columns: readonly Pick<Column, 'name'>[] },
  name: string,
  rows: readonly object[],
): Promise<void> {
  if (rows.length === 0) return;
  const appender = await duck.connection.createAppender(name);
  const writer = DuckDBDataChunkWriter.forAppender(appender, { converter: JSToDuckDBValueConverter });
  for (const row of rows as readonly Record<string, JS>[])
    writer.appendRow(columns.map((column) => row[column.name] ?? null));
  writer.flush();
  appender.closeSync();
}

type Numbers = Int32Array | Uint32Array | Float64Array;

/** A vector of numbers in @duckdb/node-api, whose types do not show `items`. */
interface NumberVector {
  readonly items: Numbers;
  flush(): void;
}

/** DuckDB's vector size. */
const MAX_CHUNK_ROWS = 2048;

/** Appends columns of numbers, in the table's order. A column can be INTEGER, UINTEGER or DOUBLE, but not BIGINT. */
export function appendNumbers(appender: DuckDBAppender, columns: readonly Numbers[]): void {
  // one chunk is reused for all rows, because Node is slow to free the memory of old chunks
  const chunk = DuckDBDataChunk.create(columns.map((_, i) => appender.columnType(i)));
  for (let from = 0; from < columns[0]!.length; from += MAX_CHUNK_ROWS) {
    const rowCount = Math.min(MAX_CHUNK_ROWS, columns[0]!.length - from);
    // setting it makes the chunk allocate its vectors again
    if (chunk.rowCount !== rowCount) chunk.rowCount = rowCount;
    for (const [i, values] of columns.entries()) {
      // `setColumns` would copy the numbers one by one, which takes longer than parsing them
      const vector = chunk.getColumnVector(i) as unknown as NumberVector;
      vector.items.set(values.subarray(from, from + MAX_CHUNK_ROWS));
      vector.flush();
    }
    appender.appendDataChunk(chunk);
  }
}
