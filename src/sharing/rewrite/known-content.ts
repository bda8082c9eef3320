import { join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { readTable } from '../../common/read-table.js';
import { inspectCsv } from '../../dataset/csv-file.js';
import { type Duck, openDuck } from '../../dataset/duck.js';
import type { TableDef } from '../../dataset/schema.js';
import { readColumnTypes } from '../../dataset/views.js';
import { migrationOf } from '../../migrate/index.js';
import { EXPORTED_TABLES, PACKED_TABLES } from '../../open/tables.js';

const ADVICE = 'Nothing was written. Install the version that made the dataset, or a newer one';

/** @throws UserError if a dataset has a table or a column that this version does not know, and so would not copy */
export async function requireKnownContent(folder: string): Promise<void> {
  const { tables, columns } = await unknownContent(folder);
  const unknown = [...tables, ...columns];
  if (unknown.length > 0)
    throw new UserError(
      `${folder} has data that this version does not know, and would lose:\n  ${unknown.join('\n  ')}\n${ADVICE}`,
    );
}

/** For a package, which takes an unknown table as it is. @throws UserError if a known table has an unknown column */
export async function requireKnownColumns(folder: string): Promise<void> {
  const { columns } = await unknownContent(folder);
  if (columns.length > 0)
    throw new UserError(
      `${folder} has columns that this version does not know, and could not unpack:\n  ${columns.join('\n  ')}\n${ADVICE}`,
    );
}

async function unknownContent(folder: string): Promise<Record<'tables' | 'columns', string[]>> {
  const { description, replacedTables } = await migrationOf(folder);
  using duck = await openDuck();
  const tables: string[] = [];
  const columns: string[] = [];
  for (const { name, path } of description.resources) {
    const table = replacedTables.find(({ file }) => file === path) ?? tableNamed(name);
    if (!table) {
      tables.push(`the table ${path}`);
      continue;
    }
    if (EXPORTED_TABLES.includes(table)) continue; // computed again, whatever its file has
    const known = new Set(table.columns.map((column) => column.name));
    for (const column of await columnsInFile(duck, folder, { ...table, file: path }))
      if (!known.has(column)) columns.push(`the column ${column} of ${path}`);
  }
  return { tables, columns };
}

function tableNamed(name: string): TableDef | undefined {
  return PACKED_TABLES.find((table) => table.name === name);
}

async function columnsInFile(duck: Duck, folder: string, table: TableDef): Promise<string[]> {
  const path = join(folder, table.file);
  if (path.endsWith('.parquet')) return (await readColumnTypes(duck, path)).map(({ name }) => name);
  return inspectCsv(folder, table).header ?? Object.keys(readTable(path, [])[0]?.fields ?? {});
}
