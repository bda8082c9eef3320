import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { CAPTURE } from '../../../collect/capture/format.js';
import { UserError } from '../../common/errors.js';
import { scratchFolder } from '../../common/files.js';
import { groupBy } from '../../common/group.js';
import { requireDecoded } from '../../common/read-text.js';
import { openDuck, runSql } from '../../dataset/duck.js';
import { classify, type InputFile, whyNoLog } from '../classify.js';
import { trueRunName } from '../packed-runs.js';
import { runNamesOf } from '../run-names.js';
import { unreadable } from './diagnose.js';
import type { Log } from './log.js';
import { type LogOptions, parseLogOptions, type Told } from './options.js';
import { plainFileOf } from './plain-file.js';
import type { LogFile } from './recognise.js';
import { runsInLog } from './runs-in-log.js';
import { sourceSql } from './source-sql.js';
import { splitLog } from './split.js';
import { surveyed } from './survey.js';

export interface FoundLog {
  file: LogFile;
  /** The folder from which the name of its run counts. */
  root: string;
}

export interface LogLocation {
  kind: 'log';
  /** The run's first file, or the folder of its files if they were joined with `oneRun`. */
  folder: string;
  name: string;
  log: Log;
}

/** Returns a log that the user named, and the files of its other threads. */
export async function withOtherThreads(file: LogFile, told: Told): Promise<LogFile[]> {
  if (file.layout.tool !== 'pgbench') return [file];
  const folder = dirname(file.path);
  const threads = readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((other) => firstThreadOf(other) === firstThreadOf(file.path));
  return logsAmong(await Promise.all(threads.map((path) => classify(path, told))));
}

export const logsAmong = (inputs: readonly InputFile[]): LogFile[] =>
  inputs.flatMap((input) => (input.kind === 'log' ? input.file : []));

/** pgbench calls the logs of its threads PREFIX.PID, PREFIX.PID.1 and so on. */
function firstThreadOf(path: string): string {
  return path.replace(/\.gz$/, '').replace(/(\.\d+)\.\d+$/, '$1');
}

/** Divides logs into runs, and names the runs after their files. */
export async function runsOfLogs(
  found: readonly FoundLog[],
  { oneRun, split }: LogOptions,
): Promise<LogLocation[]> {
  const distinct = [...new Map(found.map((one) => [one.file.path, one])).values()];
  const groups = groupBy(distinct, ({ file: { path, layout } }) => {
    if (oneRun && !layout.fields.run) return dirname(path);
    return layout.tool === 'pgbench' ? firstThreadOf(path) : path;
  });
  const names = runNamesOf([...groups].map(([path, [first]]) => ({ path, root: first!.root })));
  const locations: LogLocation[] = [];
  for (const [i, [folder, group]] of [...groups].entries()) {
    const files = withoutProbes(group.map(({ file }) => file));
    const name = names[i] ?? folder;
    const labelled = await runsInLog(files, { oneRun, split });
    for (const log of labelled) locations.push({ kind: 'log', folder, name: `${name}/${log.runName}`, log });
    if (labelled.length > 0) continue;
    const hasRunColumn = files[0]!.layout.fields.run !== undefined;
    const runNames = hasRunColumn ? await runNamesIn(files[0]!) : split ? await splitAll(files, split) : [];
    if (runNames.length === 0)
      locations.push({ kind: 'log', folder, name, log: { files, isOneRun: oneRun } });
    for (const runName of runNames)
      locations.push({
        kind: 'log',
        folder,
        name: `${groups.size > 1 || !hasRunColumn ? `${name}/` : ''}${trueRunName(files[0]!.path, runName)}`,
        log: { files, runName, isOneRun: hasRunColumn },
      });
  }
  for (const { folder, log } of locations) requireDecoded([log.runName ?? ''], folder);
  return locations;
}

/** A probe that ran beside a load is no part of it, and would add latencies of 0. */
function withoutProbes(files: LogFile[]): LogFile[] {
  const probes = files.filter(({ layout: { fields } }) => !fields.latency && !fields.end);
  const load = files.find((file) => !probes.includes(file) && !isOfToolkit(file.path));
  if (!load) return files;
  load.layout.notes.push(...probes.map(({ path }) => `left out ${basename(path)}, which has no latencies`));
  return files.filter((file) => !probes.includes(file));
}

async function runNamesIn(file: LogFile): Promise<string[]> {
  using scratch = await scratchFolder();
  const plain = await plainFileOf(file, join(scratch.path, 'copy'));
  const { source, fields } = file.layout;
  using duck = await openDuck({ threads: '2' });
  const rows = await runSql<{ name: string }>(
    duck,
    `SELECT DISTINCT (${fields.run!.sql})::VARCHAR AS name FROM ${sourceSql(source, [plain.plainPath])} ORDER BY 1`,
  ).catch((cause: Error) => {
    throw unreadable(plain, cause);
  });
  const names = rows.map(({ name }) => name).filter((name) => name?.trim() && name !== fields.run!.label);
  if (names.length > 0) return names;
  throw new UserError(`${file.path} has no request with a name in the column ${fields.run!.label}`);
}

/** Returns the names of the runs in a file, and gives its layout the field that tells them apart. Empty if it has only one. */
async function splitAll([file, second]: readonly LogFile[], split: true | number): Promise<string[]> {
  if (second)
    throw new UserError(
      `--split: ${file!.path} and ${second.path} are the threads of one run, which cannot be split`,
    );
  using scratch = await scratchFolder();
  using duck = await openDuck({ threads: '2', temp_directory: join(scratch.path, 'spilled') });
  const plain = await surveyed(duck, file!, join(scratch.path, 'copy'));
  const { names, field } = await splitLog(duck, plain, split, join(scratch.path, 'lenient'));
  if (names.length < 2) return [];
  file!.layout.fields.run = field;
  return names;
}

const isOfToolkit = (path: string) => basename(path) === CAPTURE.finalReads;

/**
 * Describes the logs of a load that ran from `startNs`, for the field `log` of a run. Empty files, and files that are no logs, are left
 * out. @throws UserError if there are files with content, but none is a log
 */
export async function logOfCapture(
  paths: readonly string[],
  options: LogOptions,
  startNs: bigint,
  isVerified = paths.some(isOfToolkit),
): Promise<Log> {
  const told = { ...parseLogOptions(options), isCaptured: true, isVerified };
  const toldOf = (path: string) => (isOfToolkit(path) ? { ...parseLogOptions({}), isCaptured: true } : told);
  // the first file of a run tells its layout
  const ordered = paths.toSorted((a, b) => Number(isOfToolkit(a)) - Number(isOfToolkit(b)));
  const inputs = await Promise.all(ordered.map((path) => classify(path, toldOf(path))));
  const files = withoutProbes(logsAmong(inputs));
  const other = inputs.find((input) => input.kind !== 'empty');
  if (files.length === 0 && other && other.kind !== 'log')
    throw new UserError(`${other.path} ${whyNoLog(other)}`);
  return {
    files: files.map((file) => ({
      ...file,
      layout: {
        ...file.layout,
        isOfToolkit: isOfToolkit(file.path),
        fields: { ...file.layout.fields, run: undefined },
      },
    })),
    startNs,
  };
}
