import { join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { readTable } from '../../common/read-table.js';
import { inspectCsv } from '../../dataset/csv-file.js';
import { type Duck, openDuck } from '../../dataset/duck.js';
import type { TableDef } from '../../dataset/schema.js';
import { readColumnTypes } from '../../dataset/views.js';
import { migrationOf } from '../../migrate/index.js';
import { EXPORTED_TABLES, PACKED_TABLES } from '../../open/tables.js';

/** @throws UserError if a dataset has a table or a column that this version does not know, and so would not copy */
export async function requireKnownContent(folder: string): Promise<void> {
  const { description, replacedTables } = await migrationOf(folder);
  using duck = await openDuck();
  const unknown: string[] = [];
  for (const { name, path } of description.resources) {
    const table = replacedTables.find(({ file }) => file === path) ?? tableNamed(name);
    if (!table) {
      unknown.push(`the table ${path}`);
      continue;
    }
    if (EXPORTED_TABLES.includes(table)) continue; // computed again, whatever its file has
    const known = new Set(table.columns.map((column) => column.name));
    for (const column of await columnsInFile(duck, folder, { ...table, file: path }))
      if (!known.has(column)) unknown.push(`the column ${column} of ${path}`);
  }
  if (unknown.length > 0)
    throw new UserError(
      `${folder} has data that this version does not know, and would lose:\n  ${unknown.join('\n  ')}\nNothing was written. Install the version that made the dataset, or a newer one`,
    );
}

function tableNamed(name: string): TableDef | undefined {
  return PACKED_TABLES.find((table) => table.name === name);
}

async function columnsInFile(duck: Duck, folder: string, table: TableDef): Promise<string[]> {
  const path = join(folder, table.file);
  if (path.endsWith('.parquet')) return (await readColumnTypes(duck, path)).map(({ name }) => name);
  return inspectCsv(folder, table).header ?? Object.keys(readTable(path, [])[0]?.fields ?? {});
}
