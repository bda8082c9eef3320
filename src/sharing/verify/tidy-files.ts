// Checks that performance.csv and performance_summary.csv have the rows that a query gives.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { unescapeFormula } from '../../common/formulas.js';
import { say } from '../../common/say.js';
import type { Dataset } from '../../dataset/open.js';
import type { TableDef } from '../../dataset/schema.js';
import { type Migration, migrationOf } from '../../migrate/index.js';
import { withDataset } from '../../open/dataset.js';
import { TIDY_TABLES } from '../../open/tables.js';
import type { Problem } from './problem.js';

/** Sums differ in their last digits between machines, and Student's t in its eighth between releases. */
const RELATIVE_TOLERANCE = 1e-6;

export const upgradeAdvice = (folder: string): string =>
  `To write it again: npm run dataset -- upgrade ${folder}`;

/** A file with other columns is no error, because the dataset is whole. It gets a note. */
export async function staleTidyFiles(folder: string): Promise<Problem[]> {
  const problems: Problem[] = [];
  const migration = await migrationOf(folder);
  const { resources } = migration.description;
  const listed = TIDY_TABLES.filter(({ file }) => resources.some(({ path }) => path === file));
  await withDataset(folder, async (data) => {
    const files = await Promise.all(listed.map((table) => readTidyFile(data, table)));
    // the labels in one file may have changed, although its columns have not
    const isOfOtherRelease = files.some(({ hasOtherColumns }) => hasOtherColumns);
    for (const tidyFile of files) {
      const { name, file } = tidyFile.table;
      if (isOfOtherRelease)
        say(`note: ${file} is from another release, and may be stale. ${upgradeAdvice(folder)}`);
      else problems.push(...firstDifference(tidyFile, await data.query(`FROM ${name}`), migration));
    }
  });
  return problems;
}

interface TidyFile {
  table: TableDef;
  /** The names of the columns that are compared. */
  columns: string[];
  stored: string[][];
  hasOtherColumns: boolean;
}

/** The file may end after the standard columns, because those of imported runs can be derived from an older dataset. */
async function readTidyFile(data: Dataset, table: TableDef): Promise<TidyFile> {
  const [header = [], ...stored] = parse(readFileSync(join(data.folder, table.file)), { bom: true });
  const all = await data.query<{ column_name: string }>(`DESCRIBE ${table.name}`);
  const count = header.length === table.columns.length ? header.length : all.length;
  const columns = all.slice(0, count).map(({ column_name }) => column_name);
  const hasOtherColumns =
    header.length !== count || columns.some((name, i) => !isSame(header[i] ?? '', name));
  return { table, columns, stored, hasOtherColumns };
}

function firstDifference(
  { table: { file }, columns, stored }: TidyFile,
  computed: readonly Record<string, unknown>[],
  migration: Migration,
): Problem[] {
  if (stored.length !== computed.length)
    return [
      { file, problem: `is stale: it has ${stored.length} rows, but the runs give ${computed.length}` },
    ];
  for (const [row, cells] of stored.entries()) {
    for (const [index, column] of columns.entries()) {
      const [text, value] = [cells[index] ?? '', computed[row]?.[column] ?? ''];
      const current = migration.currentCell(column, text, computed[row] ?? {});
      // the low end of an interval may be near 0, but is only as exact as the high end
      const scale = computed[row]?.[column.replace(/ci_low$/, 'ci_high')];
      if (!isSame(text, value, scale) && !isSame(current, value, scale))
        return [
          { file, row: row + 1, column, problem: `is stale: it has "${text}", but the runs give "${value}"` },
        ];
    }
  }
  return [];
}

/** A package escapes formulas, and has straight apostrophes. */
function isSame(text: string, value: unknown, scale = value): boolean {
  if (typeof value === 'number')
    return text !== '' && Math.abs(Number(text) - value) <= RELATIVE_TOLERANCE * Math.abs(Number(scale));
  const plain = (cell: string) => unescapeFormula(cell.replaceAll('’', "'"));
  return plain(text) === plain(String(value));
}
