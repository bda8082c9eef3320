import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, posix, relative, resolve, sep } from 'node:path';
import { CAPTURE } from '../../collect/capture/format.js';
import { UserError } from '../common/errors.js';
import { naturalOrder } from '../common/natural-order.js';
import { normalizeText } from '../common/read-table.js';
import { PACKAGE_FILE, STUDY_FILE } from '../dataset/files.js';
import type { Op } from '../vocabulary/outcomes.js';
import { classify, type InputFile, whyNoLog } from './classify.js';
import type { ColumnUse } from './column-use.js';
import { type FoundHistory, historiesAmong, isHistory, runsOfHistories } from './histories/find.js';
import { type FoundLog, logsAmong, runsOfLogs, withOtherThreads } from './logs/find.js';
import { objectIn } from './logs/head.js';
import type { Log } from './logs/log.js';
import { type LogOptions, parseLogOptions, type Told } from './logs/options.js';
import { runsOfTotals, type TotalsLocation, totalsAmong, withoutLoadPhases } from './totals/find.js';
import type { TotalsFile } from './totals/run.js';
import { UnclearFile } from './unclear-file.js';

/** A run on the disk: a capture, output files of the 2022 benchmark that belong to no capture, a log, a Jepsen history, or totals. */
export type RunLocation = {
  /** For a log or a history, its file. */
  folder: string;
  /**
   * The run's path relative to the folder that the user gave, such as `a/b`, or that folder's name if the run is directly in it. If several
   * runs share a folder, the time of their files is added: `a/b/1651335699`.
   */
  name: string;
} & (
  | { kind: 'capture' }
  | { kind: 'benchmark'; files: BenchmarkFile[]; writtenAtS: number }
  | { kind: 'log'; log: Log }
  | { kind: 'history' }
  | TotalsLocation
);

/** Returns the files that a run is read from. */
export function filesOf(location: RunLocation): string[] {
  const { folder } = location;
  if (location.kind === 'capture')
    return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path));
  if (location.kind === 'benchmark') return location.files.map(({ path }) => path);
  return location.kind === 'log' ? location.log.files.map(({ path }) => path) : [folder];
}

/**
 * Returns the paths by which a mapping (`ingest --mapping`) can name a run, the most specific first. Runs without a capture may share a
 * folder, so they can also be named with the time of their files, as in `a/1651335699`. A log is named by its file, or by a folder above it.
 */
export function mappingPathsOf(location: RunLocation): string[] {
  const folder = comparablePath(location.folder);
  if (location.kind === 'log' || location.kind === 'history' || location.kind === 'totals') {
    const { files = [], runName }: Partial<Log> =
      location.kind === 'log' ? location.log : location.kind === 'totals' ? location.run : {};
    const parents = folder.split('/').map((_, i, parts) => parts.slice(0, parts.length - i).join('/'));
    const withoutEnding = folder.replace(/\.[^./]+(\.gz)?$/, '');
    const own = [...files.map(({ path }) => comparablePath(path)), folder, withoutEnding];
    return [...(runName === undefined ? [] : [`${folder}/${runName}`]), ...own, ...parents];
  }
  return location.kind === 'capture' ? [folder] : [`${folder}/${location.writtenAtS}`, folder];
}

/** Returns a path as people type it: with forward slashes, and with é as one character. File names on a Mac have é as two characters. */
export function comparablePath(path: string): string {
  return posix.normalize(normalizeText(path).replaceAll('\\', '/'));
}

export interface FoundRuns {
  locations: RunLocation[];
  /** Files that belong to no run. */
  ignored: string[];
  notes: { about: string; note: string }[];
  columns: ColumnUse[];
  query?: { text: string; files: string[] };
}

/** Logs are only looked for in a folder that has no other runs, so that a stray table beside captures does not become a run. Totals come last. */
export async function findRuns(paths: readonly string[], options: LogOptions = {}): Promise<FoundRuns> {
  const told = parseLogOptions(options);
  const locations: RunLocation[] = [];
  const logs: FoundLog[] = [];
  const histories: FoundHistory[] = [];
  const totals: TotalsFile[] = [];
  const otherFiles: string[] = [];
  const notes: FoundRuns['notes'] = [];
  for (const path of paths) {
    const root = resolve(path);
    const stats = statSync(root, { throwIfNoEntry: false });
    if (!stats?.isDirectory() && !stats?.isFile())
      throw new UserError(`no such folder or file: ${path}: expected ${EXPECTED}`);
    // the shell expands `captures/*` to the study file too
    if (stats.isFile() && basename(root) === STUDY_FILE && paths.length > 1) {
      otherFiles.push(root);
      continue;
    }
    if (stats.isFile() && isHistory(root)) {
      histories.push({ path: root, root: dirname(root) });
      continue;
    }
    if (stats.isFile()) {
      const input = await classify(root, told);
      const files = input.kind === 'log' ? await withOtherThreads(input.file, told) : [];
      logs.push(...files.map((file) => ({ file, root: dirname(root) })));
      if (input.kind === 'log') continue;
      const [file] = await totalsAmong([input], dirname(root), told);
      if (!file) throw unreadableFile(input);
      totals.push(file);
      continue;
    }
    const [runCount, others] = [locations.length, [] as string[]];
    walk(root, root, locations, others);
    for (const other of others) otherFiles.push(other);
    if (locations.length > runCount) continue;
    const files = others.filter((other) => existsSync(other) && statSync(other).isFile());
    const foundHistories = historiesAmong(files, root);
    histories.push(...foundHistories);
    if (foundHistories.length > 0) continue;
    const inputs = await classifyFiles(files, root, told);
    const foundLogs = logsAmong(inputs);
    const foundTotals = foundLogs.length > 0 ? [] : await totalsAmong(inputs, root, told);
    const readPaths = [...foundLogs, ...foundTotals].map((file) => file.path);
    if (readPaths.length === 0) throw noRunError(path, others, inputs);
    logs.push(...foundLogs.map((file) => ({ file, root })));
    totals.push(...foundTotals);
    notes.push(...leftOutNotes(inputs, readPaths));
  }
  const measured = withoutLoadPhases(totals);
  locations.push(...(await runsOfLogs(logs, options)), ...runsOfHistories(histories));
  for (const run of runsOfTotals(measured)) locations.push(run); // too many for the arguments of one call
  notes.push(...measured.flatMap((file) => file.notes.map((note) => ({ about: file.path, note }))));
  const logPaths = new Set(
    [...logs.map(({ file }) => file), ...histories, ...totals].map(({ path }) => path),
  );
  const columns = totals.flatMap((file) => file.columns ?? []);
  return { locations, ignored: otherFiles.filter((path) => !logPaths.has(path)), notes, columns };
}

/** Leaves out hidden files, documents, and the tables of datasets. */
async function classifyFiles(paths: readonly string[], root: string, told: Told): Promise<InputFile[]> {
  const isInDataset = (folder: string): boolean =>
    existsSync(join(folder, PACKAGE_FILE)) || (folder.length > root.length && isInDataset(dirname(folder)));
  const inputs: InputFile[] = [];
  for (const path of paths) {
    const isHidden = relative(root, path)
      .split(sep)
      .some((name) => /^(\.|~\$|node_modules$)/.test(name));
    if (!isHidden && !/\.(md|ipynb)$/i.test(path) && !isInDataset(dirname(path)))
      inputs.push(await classify(path, told));
  }
  return inputs;
}

/** A time series, an empty file, or a file with the ending of those that were read, may be a run that the user expects. */
function leftOutNotes(inputs: readonly InputFile[], readPaths: readonly string[]): FoundRuns['notes'] {
  const endings = new Set(readPaths.map((path) => extname(path)));
  return inputs.flatMap((input) => {
    const { path, kind } = input;
    const isOfTool = input.kind === 'unreadable' && input.isOfTool;
    const isExpected = kind === 'series' || kind === 'empty' || isOfTool || endings.has(extname(path));
    if (kind === 'log' || !isExpected || readPaths.includes(path) || /mapping/i.test(basename(path)))
      return [];
    const advice = kind === 'series' || kind === 'totals' ? '. To read it, give it without the others' : '';
    return { about: path, note: `left out: it ${whyNoLog(input)}${advice}` };
  });
}

function unreadableFile(input: Exclude<InputFile, { kind: 'log' }>, prefix = ''): UserError {
  const { path } = input;
  if (input.kind === 'summary')
    return new UnclearFile(
      path,
      `${prefix}${path} is the output of ${input.tool}, but ends before its totals: save all that it prints, or repeat the run`,
    );
  const message = `${prefix}${path} ${whyNoLog(input)}`;
  const isBinary = input.kind === 'unreadable' && input.isBinary;
  return isBinary ? new UserError(message) : new UnclearFile(path, message);
}

/** Explains the file that most likely has results: one of a load tool, or else the largest. */
function noRunError(folder: string, files: readonly string[], inputs: readonly InputFile[]): UserError {
  const problem = `${folder} contains no run: expected ${EXPECTED}${ignoredFileHints(files)}`;
  const rankOf = (input: InputFile) => {
    if (input.kind !== 'unreadable') return input.kind === 'summary' ? Infinity : 0;
    if (input.isBinary) return 1;
    return input.isOfTool ? Infinity : statSync(input.path).size;
  };
  const [likeliest] = inputs.filter((input) => input.kind !== 'log').sort((a, b) => rankOf(b) - rankOf(a));
  return likeliest ? unreadableFile(likeliest, `${problem}\n`) : new UserError(problem);
}

const EXPECTED = `captures (folders with a ${CAPTURE.manifest}), logs with a row for each request, tables with a row for each run, time series, summaries of load tools, Jepsen histories, or output files of the 2022 benchmark (named like 0-exec-1651335699)`;

export function listBenchmarkFiles(folder: string): BenchmarkFile[] {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(isFile);
  return sortFiles(entries.flatMap(({ name }) => parseFileName(folder, name) ?? []));
}

function walk(root: string, folder: string, locations: RunLocation[], ignored: string[]): void {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  // file names on a Mac have é as two characters, and `normalize` joins them
  const name = (relative(root, folder).split(sep).join('/') || basename(root)).normalize();
  if (entries.some((entry) => entry.name === CAPTURE.manifest && isFile(entry)) && isCapture(folder)) {
    locations.push({ kind: 'capture', folder, name });
    return;
  }
  const benchmarkFiles: BenchmarkFile[] = [];
  for (const entry of entries) {
    const file = isFile(entry) && parseFileName(folder, entry.name);
    if (file) benchmarkFiles.push(file);
    else if (!entry.isDirectory()) ignored.push(join(folder, entry.name));
  }
  const runs = splitRuns(benchmarkFiles);
  for (const files of runs) {
    const writtenAtS = Math.min(...files.map((file) => file.writtenAtS));
    const runName = runs.length > 1 ? `${name}/${writtenAtS}` : name;
    locations.push({ kind: 'benchmark', folder, name: runName, files, writtenAtS });
  }
  // skips unfinished captures, which have names such as `a-t1.4242.tmp`
  const folders = entries.filter((entry) => entry.isDirectory() && !/\.\d+\.tmp$/.test(entry.name));
  for (const entry of folders) walk(root, join(folder, entry.name), locations, ignored);
}

/** Other programs write a manifest.json too. One that is damaged may be ours, so reading it must tell the error. */
function isCapture(folder: string): boolean {
  const manifest = objectIn(readFileSync(join(folder, CAPTURE.manifest), 'utf8'));
  return !manifest || 'format' in manifest || existsSync(join(folder, CAPTURE.events));
}

/** Whether an entry is a file, or a link to one. Links to folders are not followed, because a link such as `latest` would repeat a run. */
function isFile(entry: Dirent): boolean {
  if (!entry.isSymbolicLink()) return entry.isFile();
  const path = join(entry.parentPath, entry.name);
  return existsSync(path) && statSync(path).isFile();
}

function ignoredFileHints(ignored: readonly string[]): string {
  const archive = ignored.find((path) => /\.(tar\.gz|tgz|zip|tar|xz|bz2|zst|7z)$/i.test(path));
  const link = ignored.find((path) => existsSync(path) && statSync(path).isDirectory());
  let hints = '';
  if (archive) hints += `\n${archive} is compressed: unpack it first`;
  if (link) hints += `\n${link} is a link, and links to folders are not followed: give the folder itself`;
  return hints;
}

/** An output file of the 2022 benchmark. It has the writes (`exec`) or the reads (`query`) of one worker. */
export interface BenchmarkFile {
  path: string;
  /** The name that the benchmark gave it, without `.gz`. */
  name: string;
  worker: number;
  op: Op;
  /** The Unix time at the end of its name. */
  writtenAtS: number;
}

const FILE_NAME = /^(0|[1-9]\d{0,5})-(exec|query)-(0|[1-9]\d{0,11})(?:\.gz)?$/;

function parseFileName(folder: string, name: string): BenchmarkFile | undefined {
  const [, worker, op, writtenAtS] = FILE_NAME.exec(name) ?? [];
  if (op === undefined) return undefined;
  return {
    path: join(folder, name),
    name: name.replace('.gz', ''),
    worker: Number(worker),
    op: op as Op,
    writtenAtS: Number(writtenAtS),
  };
}

/** A chosen limit. The benchmark writes all files at the end of a run, so a longer gap between two files means that a new run began. */
const MAX_GAP_S = 10;

/** Divides the files in a folder into runs. There are several if the benchmark was started again. */
function splitRuns(files: readonly BenchmarkFile[]): BenchmarkFile[][] {
  const runs: BenchmarkFile[][] = [];
  for (const file of files.toSorted((a, b) => a.writtenAtS - b.writtenAtS || naturalOrder(a.name, b.name))) {
    const run = runs.at(-1);
    const gapS = run ? file.writtenAtS - run.at(-1)!.writtenAtS : Number.POSITIVE_INFINITY;
    // Very short runs may end within MAX_GAP_S of each other, so a second file of the same worker and op also begins a new run. If that
    // file follows the previous file within 1 s, the boundary is unclear: the files stay in one run, which `sortFiles` then refuses.
    const isNewRun = gapS > MAX_GAP_S || (gapS > 1 && run!.some((other) => sameWorkerAndOp(file, other)));
    if (isNewRun) runs.push([file]);
    else run!.push(file);
  }
  return runs.map(sortFiles);
}

/** Sorts the files of a run by op and worker. @throws UserError if a worker has two files with the same op */
function sortFiles(files: readonly BenchmarkFile[]): BenchmarkFile[] {
  const sorted = files.toSorted(
    (a, b) => naturalOrder(a.op, b.op) || a.worker - b.worker || naturalOrder(a.name, b.name),
  );
  sorted.forEach((file, i) => {
    const other = sorted[i - 1];
    if (!other || !sameWorkerAndOp(file, other)) return;
    throw new UserError(
      `${file.path}: worker ${file.worker} has two ${file.op} files of about the same time, ${basename(other.path)} and ${basename(file.path)}: expected one; ${other.name === file.name ? 'remove one of them' : 'put each run into a folder of its own'}`,
    );
  });
  return sorted;
}

function sameWorkerAndOp(a: BenchmarkFile, b: BenchmarkFile): boolean {
  return a.worker === b.worker && a.op === b.op;
}
