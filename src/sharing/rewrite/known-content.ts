import { join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { readTable } from '../../common/read-table.js';
import { RUNS_1 } from '../../compat/dataset-1.js';
import { RESULT_FILES_1 } from '../../compat/results-1.js';
import { inspectCsv } from '../../dataset/csv-file.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { type Duck, openDuck } from '../../dataset/duck.js';
import type { TableDef } from '../../dataset/schema.js';
import { readColumnTypes } from '../../dataset/views.js';
import { PACKED_TABLES, TIDY_TABLES } from '../../open/tables.js';

/** @throws UserError if a dataset has a table or a column that this version does not know, and so would not copy */
export async function requireKnownContent(folder: string): Promise<void> {
  const { format, resources } = await readDataPackage(folder);
  using duck = await openDuck();
  const unknown: string[] = [];
  for (const { name, path } of resources) {
    const table = (format === 1 && tableOfFormat1(path)) || tableNamed(name);
    if (!table) {
      unknown.push(`the table ${path}`);
      continue;
    }
    if (TIDY_TABLES.includes(table)) continue; // computed again, whatever its file has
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

function tableOfFormat1(path: string): TableDef | undefined {
  return path === RUNS_1.file ? RUNS_1 : PACKED_TABLES.find(({ name }) => RESULT_FILES_1[name] === path);
}

async function columnsInFile(duck: Duck, folder: string, table: TableDef): Promise<string[]> {
  const path = join(folder, table.file);
  if (path.endsWith('.parquet')) return (await readColumnTypes(duck, path)).map(({ name }) => name);
  return inspectCsv(folder, table).header ?? Object.keys(readTable(path, [])[0]?.fields ?? {});
}
