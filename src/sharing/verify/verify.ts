import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../common/errors.js';
import { whyAbsent } from '../../dataset/absent.js';
import { createTable } from '../../dataset/append.js';
import { inspectCsv } from '../../dataset/csv-file.js';
import { settingsForDatasets } from '../../dataset/define-tables.js';
import { type Duck, literal, openDuck, readFilesSql } from '../../dataset/duck.js';
import type { TableDef } from '../../dataset/schema.js';
import { readColumnTypes, readCsvSql, selectList } from '../../dataset/views.js';
import { migrationOf } from '../../migrate/index.js';
import { defineDataset } from '../../open/dataset.js';
import { RUN_TABLES } from '../../results/store/tables.js';
import { CROSS_CHECKS, tableChecks } from './checks.js';
import { affectsResults, checkChecksums } from './checksums.js';
import { type Check, describeProblems, type Problem, runCheck } from './problem.js';
import { checkResults } from './results.js';
import { staleTidyFiles, upgradeAdvice } from './tidy-files.js';

/** Finds the errors in a dataset, other than stale tidy tables. If it needs an upgrade, checks only that the files are unchanged and can be opened. */
export async function verify(folder: string): Promise<Problem[]> {
  const path = resolve(folder);
  const migration = await migrationOf(path);
  const problems = await checkChecksums(path, migration.description);
  if (migration.needsUpgrade) {
    if (problems.length > 0) return problems;
    using duck = await openDuck(settingsForDatasets(folder));
    const { catalog } = await defineDataset(duck, path);
    await catalog.defineAll();
    return problems;
  }
  if (problems.filter(affectsResults).some(({ file }) => whyAbsent(join(path, file)))) return problems;
  const changed = new Set(problems.map(({ file }) => file));
  problems.push(...(await checkTables(path, changed)));
  return problems.some(affectsResults) ? problems : [...problems, ...(await checkResults(path, migration))];
}

export async function requireValidAndCurrent(folder: string): Promise<void> {
  const damage = await verify(folder);
  const problems = damage.length > 0 ? damage : await staleTidyFiles(folder);
  if (problems.length === 0) return;
  const advice = problems.some(affectsResults) ? '' : `\n${upgradeAdvice(folder)}`;
  throw new UserError(`${folder} has errors:\n${describeProblems(problems)}${advice}`);
}

async function checkTables(folder: string, changed: ReadonlySet<string>): Promise<Problem[]> {
  using duck = await openDuck(settingsForDatasets(folder));
  const problems: Problem[] = [];
  const readable: TableDef[] = [];
  for (const table of RUN_TABLES) {
    // skips a Parquet file whose wrong checksum was already reported, because the checks can find the damaged row only in a CSV file
    if (changed.has(table.file) && table.file.endsWith('.parquet')) continue;
    const loadProblems = await loadTable(duck, folder, table, changed.has(table.file));
    problems.push(...loadProblems);
    if (loadProblems.length === 0) readable.push(table);
  }
  const names = new Set(readable.map(({ name }) => name));
  const stored = readable.filter(({ file }) => existsSync(join(folder, file)));
  const checks: Check[] = [];
  for (const table of stored) checks.push(...(await tableChecks(duck, table, names)));
  if (readable.length === RUN_TABLES.length) checks.push(...CROSS_CHECKS);
  for (const check of checks) problems.push(...(await runCheck(duck, check)));
  return problems;
}

/** Loads a table into DuckDB, with the row number (from 1) in the column `_row`. Returns the problems with its columns and types. */
async function loadTable(
  duck: Duck,
  folder: string,
  table: TableDef,
  isChanged: boolean,
): Promise<Problem[]> {
  const { file, name, columns } = table;
  const path = join(folder, file);
  // a file whose columns have other types is not loaded
  const define = (kind: string, row: string, names: readonly string[], from: string) =>
    duck.connection.run(
      `create ${kind} ${name} as select ${row} as _row, ${selectList(table, names, names)} ${from}`,
    );
  if (!existsSync(path)) {
    await createTable(duck, { columns: [{ name: '_row', type: 'BIGINT' }, ...columns] }, name);
    return [];
  }
  try {
    if (file.endsWith('.csv')) {
      const { header, withTrueText } = inspectCsv(folder, table);
      if (!header && isChanged)
        return [{ file, problem: 'was saved again by another program: use the original file' }];
      if (!header)
        return [
          {
            file,
            problem: 'expected a first line of column names, with commas, without quotes, and ending in LF',
          },
        ];
      const problems = columnProblems(table, header);
      if (problems.length > 0) return problems;
      const rows = withTrueText(readCsvSql(path, header, table, ', store_rejects = true'), header);
      await define('table', 'row_number() over ()', header, `from ${rows}`);
      const rejectsSql = `select line - 1 as row, column_name as "column", regexp_replace(error_message, '^[^.]*\\. ', '') as problem
        from reject_errors join reject_scans using (scan_id, file_id) where file_path = ${literal(path)}`;
      return await runCheck(duck, { file, sql: rejectsSql });
    }
    const fileColumns = await readColumnTypes(duck, path);
    const names = fileColumns.map((column) => column.name);
    const problems = columnProblems(table, names);
    for (const { name: column, type } of columns) {
      const actual = fileColumns.find((one) => one.name === column);
      if (actual && actual.type !== type)
        problems.push({ file, column, problem: `expected ${type}; found ${actual.type}` });
    }
    const rows = readFilesSql(path, 'file_row_number = true');
    if (problems.length === 0) await define('view', 'file_row_number + 1', names, `from ${rows}`);
    return problems;
  } catch (error) {
    return [{ file, problem: `cannot be read: ${(error as Error).message.split('\n')[0]}` }];
  }
}

/** Optional columns may be missing, because older files lack them. */
function columnProblems({ file, columns }: TableDef, fileColumns: readonly string[]): Problem[] {
  const names = columns.map(({ name }) => name);
  const missing = columns.filter(({ name, optional }) => !optional && !fileColumns.includes(name));
  const unknown = fileColumns.filter((name) => !names.includes(name));
  const mistakes = [
    ...missing.map(({ name }) => `${name} is missing`),
    ...unknown.map((name) => `unexpected ${name}`),
  ];
  if (mistakes.length === 0) return [];
  const hint = unknown.length > 0 ? '. If a newer version made the dataset, install that version' : '';
  return [{ file, problem: `expected the columns ${names.join(', ')}; ${mistakes.join(', ')}${hint}` }];
}
