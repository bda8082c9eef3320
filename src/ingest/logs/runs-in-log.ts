// Finds the runs that further columns of a log separate, such as `trial` and `system`.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from '../../common/errors.js';
import { scratchFolder } from '../../common/files.js';
import { literal, openDuck } from '../../dataset/duck.js';
import { PACKAGE_FILE } from '../../dataset/files.js';
import { UnclearFile } from '../unclear-file.js';
import type { OtherColumn } from './layout.js';
import { type Log, namePart } from './log.js';
import type { LogOptions } from './options.js';
import { runRoleOf } from './other-columns.js';
import type { LogFile } from './recognise.js';
import { cellSql, type Grouper, grouperOf, MAX_GROUPS, type RowGroup } from './row-groups.js';
import { type Verdict, verdictOn } from './run-evidence.js';
import { optionName, shellWord } from './shell-word.js';
import { surveyed } from './survey.js';

/**
 * Returns the runs of a file, and gives its layout the field that names them. Empty if no further column separates runs.
 * @throws UserError if its parts may be runs or clients
 */
export async function runsInLog([file, second]: readonly LogFile[], options: LogOptions): Promise<Log[]> {
  if (!file || second || options.oneRun || options.split) return [];
  const { layout, path } = file;
  const { run } = layout.fields;
  const candidates = layout.otherColumns?.filter(({ mayNameRuns }) => mayNameRuns) ?? [];
  const isPacked = run && existsSync(join(dirname(path), PACKAGE_FILE));
  if (candidates.length === 0 || isPacked) return [];

  using scratch = await scratchFolder();
  using duck = await openDuck({
    threads: '2',
    memory_limit: '500MB',
    temp_directory: join(scratch.path, 'spilled'),
  });
  const known = run ? [{ ...run, role: runRoleOf(run.label), isTold: true }] : [];
  const columns = [...known, ...candidates];
  const plain = await surveyed(duck, file, join(scratch.path, 'copy'));
  const groupsBy = await grouperOf(duck, plain, columns, join(scratch.path, 'lenient'));
  const { keys, verdicts } = await findKeys(columns, groupsBy);
  const having = (verdict: Verdict) => columns.filter((column) => verdicts.get(column) === verdict);
  if (having('ambiguous').length > 0)
    throw askForRuns(file, keys, await ambiguousColumns(columns, keys, groupsBy));
  if (keys.length === known.length) return [];

  const naming = [...keys, ...having('label')].sort(
    (a, b) => Number(a.role === 'trial') - Number(b.role === 'trial'),
  );
  return divide(file, naming, await groupsBy(naming));
}

/** Takes one column at a time, because a column may only separate runs within those of another. */
async function findKeys(columns: readonly OtherColumn[], groupsBy: Grouper) {
  const keys = columns.filter(({ isTold }) => isTold);
  for (;;) {
    const verdicts = new Map<OtherColumn, Verdict>();
    for (const column of columns.filter((other) => !keys.includes(other)))
      verdicts.set(column, verdictOn(column, await groupsBy([...keys, column])));
    const next = columns.find((column) => verdicts.get(column) === 'runs');
    if (!next) return { keys, verdicts };
    keys.push(next);
  }
}

/** Includes those that only restart the clock within the parts of others, so that one answer is enough. */
async function ambiguousColumns(
  columns: readonly OtherColumn[],
  keys: readonly OtherColumn[],
  groupsBy: Grouper,
): Promise<OtherColumn[]> {
  const found: OtherColumn[] = [];
  for (const column of columns.filter((other) => !keys.includes(other)))
    if (verdictOn(column, await groupsBy([...keys, column])) === 'ambiguous') found.push(column);
  if (found.length === 0) return [];
  return [...found, ...(await ambiguousColumns(columns, [...keys, ...found], groupsBy))];
}

function divide(file: LogFile, columns: readonly OtherColumn[], groups: readonly RowGroup[]): Log[] {
  const { layout, path } = file;
  if (groups.length === 0)
    throw new UserError(
      `${path}: expected 1 to ${MAX_GROUPS} runs in ${namesOf(columns)}. Name the column of runs with --columns run=NAME`,
    );
  const runs = groups.map(({ values }) => {
    const labels = columns.map(({ label, role }, i) => ({ heading: label, role, value: values[i] ?? '' }));
    return { files: [file], labels, runName: labels.map(namePart).join('/') };
  });
  const cells = runs.map(({ labels }) => literal(labels.map(({ value }) => value).join('\n')));
  const position = `enum_code(TRY_CAST(concat_ws(chr(10), ${columns.map(cellSql).join(', ')}) AS ENUM(${cells.join(', ')})))`;
  const headings = columns.map((column) => column.label).join(', ');
  const names = runs.map(({ runName }) => literal(runName));
  layout.fields.run = { label: headings, sql: `[${names.join(', ')}][${position}::INTEGER + 1]` };
  return runs.map((run) => ({ ...run, isOneRun: true }));
}

const namesOf = (columns: readonly OtherColumn[]): string =>
  columns.map(({ label }) => optionName(label)).join('+');

function askForRuns(
  { path }: LogFile,
  keys: readonly OtherColumn[],
  columns: readonly OtherColumn[],
): UnclearFile {
  const names = columns.map(({ label }) => label);
  return new UnclearFile(
    path,
    `${path}: requests that differ in ${names.join(' or ')} may be separate runs (--columns ${shellWord(`run=${namesOf([...keys, ...columns])}`)}), or parts of one run, such as concurrent clients (--columns ${shellWord(`ignore=${namesOf(columns)}`)})`,
  );
}
