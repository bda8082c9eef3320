import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createTable } from './append.js';
import { type Duck, readFilesSql, runSql, SAME_BYTES, withSettings } from './duck.js';
import { TABLES, type TableDef, varchar } from './schema.js';
import { writeTable } from './write-table.js';

const REPLACEMENTS = { columns: [varchar('error', 'As stored'), varchar('replacement', 'As it is written')] };

/**
 * Writes the tables of requests in `folder` to `out`, with other error messages. A table whose messages all stay is not written.
 * @returns the tables that it wrote
 */
export async function rewriteErrors(
  duck: Duck,
  folder: string,
  out: string,
  rewrite: (message: string) => string,
): Promise<TableDef[]> {
  const written: TableDef[] = [];
  for (const table of [TABLES.attempts, TABLES.operations]) {
    const path = join(folder, table.file);
    if (!existsSync(path)) continue;
    const stored = readFilesSql(path);
    const messages = await runSql<{ error: string }>(
      duck,
      `SELECT DISTINCT error FROM ${stored} WHERE error IS NOT NULL`,
    );
    const replacements = messages.map(({ error }) => ({ error, replacement: rewrite(error) }));
    const changed = replacements.filter(({ error, replacement }) => error !== replacement);
    if (changed.length === 0) continue;

    await createTable(duck, REPLACEMENTS, 'error_replacements', changed);
    const rows = `(SELECT stored.* REPLACE (coalesce(replacement, error) AS error) FROM ${stored} stored LEFT JOIN error_replacements USING (error))`;
    await withSettings(duck, SAME_BYTES, () => writeTable(duck, table, out, rows));
    await duck.connection.run('DROP TABLE error_replacements');
    written.push(table);
  }
  return written;
}
