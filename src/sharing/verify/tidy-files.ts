// Checks that performance.csv and performance_summary.csv have the rows that a query gives.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { unescapeFormula } from '../../common/formulas.js';
import { say } from '../../common/say.js';
import type { TableDef } from '../../dataset/schema.js';
import { type Migration, migrationOf } from '../../migrate/index.js';
import { withDataset } from '../../open/dataset.js';
import { TIDY_TABLES } from '../../open/tables.js';
import type { Problem } from './problem.js';

/** Sums differ in their last digits between machines. */
const RELATIVE_TOLERANCE = 1e-9;

export const upgradeAdvice = (folder: string): string =>
  `To write it again: npm run dataset -- upgrade ${folder}`;

/** A file with other columns is no error, because the dataset is whole. It gets a note. */
export async function staleTidyFiles(folder: string): Promise<Problem[]> {
  const problems: Problem[] = [];
  const migration = await migrationOf(folder);
  const { resources } = migration.description;
  const listed = TIDY_TABLES.filter(({ file }) => resources.some(({ path }) => path === file));
  const files = listed.map((table) => {
    const [header = [], ...stored] = parse(readFileSync(join(folder, table.file)), { bom: true });
    return { table, stored, hasOtherColumns: header.join() !== table.columns.map(({ name }) => name).join() };
  });
  // the labels in one file may have changed, although its columns have not
  const isOfOtherRelease = files.some(({ hasOtherColumns }) => hasOtherColumns);
  await withDataset(folder, async (data) => {
    for (const { table, stored } of files) {
      if (isOfOtherRelease)
        say(`note: ${table.file} is from another release, and may be stale. ${upgradeAdvice(folder)}`);
      else
        problems.push(...firstDifference(table, stored, await data.query(`FROM ${table.name}`), migration));
    }
  });
  return problems;
}

function firstDifference(
  { file, columns }: TableDef,
  stored: readonly string[][],
  computed: readonly Record<string, unknown>[],
  migration: Migration,
): Problem[] {
  if (stored.length !== computed.length)
    return [
      { file, problem: `is stale: it has ${stored.length} rows, but the runs give ${computed.length}` },
    ];
  for (const [row, cells] of stored.entries()) {
    for (const [index, { name: column }] of columns.entries()) {
      const [text, value] = [cells[index] ?? '', computed[row]?.[column] ?? ''];
      const current = migration.currentCell(column, text, computed[row] ?? {});
      if (!isSame(text, value) && !isSame(current, value))
        return [
          { file, row: row + 1, column, problem: `is stale: it has "${text}", but the runs give "${value}"` },
        ];
    }
  }
  return [];
}

/** A package escapes formulas, and has straight apostrophes. */
function isSame(text: string, value: unknown): boolean {
  if (typeof value === 'number')
    return text !== '' && Math.abs(Number(text) - value) <= RELATIVE_TOLERANCE * Math.abs(value);
  const plain = (cell: string) => unescapeFormula(cell.replaceAll('’', "'"));
  return plain(text) === plain(String(value));
}
