// Lets a repeated `figures` end before it loads any figure. A successful run stores which files it used, their
// state, and what it printed. While these files keep their state, the same command only prints that text again.

import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { cachePath } from '../../common/cache-path.js';
import { output, type Stream, withOutput } from '../../common/output.js';
import { packagePath } from '../../common/paths.js';
import { BUNDLE } from '../../loader/program.js';
import { ADVICE_TO_SAVE, IMPORTING } from '../slow-import.js';

type StreamName = 'stdout' | 'stderr';

interface Recording {
  /** Files and folders, including those that were looked for in vain. */
  inputs: string[];
  outputFolders: string[];
  printed: [stream: StreamName, text: string][];
}

interface StoredRun extends Recording {
  fingerprint: string;
}

export const UP_TO_DATE = 'up to date, so not drawn again';
const BACKUP_NOTE = 'was backed up as';

/** package.json pins the libraries. The CSV files have the results of 2022. */
const PACKAGE_INPUTS = ['package.json', 'data/published-2022.csv', 'data/recomputed-2022.csv'];

/** Undefined if this run will not be stored. */
let recording: Recording | undefined;

export function recordInputs(...paths: (string | undefined)[]): void {
  recording?.inputs.push(...paths.filter((path) => path !== undefined));
}

export function recordOutputFolder(folder: string): void {
  recording?.outputFolders.push(folder);
}

/** For the line that starts with `UP_TO_DATE`, which a repeat prints differently. */
export function recordUpToDate(line: string): void {
  recording?.printed.push(['stderr', line]);
}

/** For a run that may read any file, such as one with the user's own code. */
export function cancelRecording(): void {
  recording = undefined;
}

/** Calls `draw`, unless the same command ran before, and nothing has changed since. */
export async function unlessRepeat(draw: () => Promise<void>): Promise<void> {
  const isBuild = extname(import.meta.filename) === '.js';
  if (!isBuild) return draw();
  const terminal = output();
  const repeated = readUnchangedRun();
  if (repeated) {
    for (const [stream, text] of repeated.printed) terminal[stream].write(text);
    return;
  }

  recording = { inputs: PACKAGE_INPUTS.map((file) => packagePath(file)), outputFolders: [], printed: [] };
  const [stdout, stderr] = [recorded(terminal.stdout, 'stdout'), recorded(terminal.stderr, 'stderr')];
  await withOutput({ stdout, stderr }, draw);
  if (recording?.outputFolders.length) storeRun(recording);
}

function recorded(stream: Stream, name: StreamName): Stream {
  const write = (text: string): unknown => {
    const isOnlyTrueOnce =
      [UP_TO_DATE, IMPORTING, ADVICE_TO_SAVE].some((start) => text.startsWith(start)) ||
      text.includes(BACKUP_NOTE);
    if (!isOnlyTrueOnce) recording?.printed.push([name, text]);
    return stream.write(text);
  };
  return { write, isTTY: stream.isTTY, columns: stream.columns };
}

function readUnchangedRun(): StoredRun | undefined {
  try {
    const run: StoredRun = JSON.parse(readFileSync(runFile(), 'utf8'));
    return run.fingerprint === fingerprintOf(inputStates(run), run) ? run : undefined;
  } catch {
    return undefined; // a missing or damaged record only costs time
  }
}

function storeRun(run: Recording): void {
  try {
    const states = inputStates(run);
    // the figures may show an input as it was before such a change
    if (states.some(({ changedMs = 0 }) => changedMs >= performance.timeOrigin)) return;
    mkdirSync(dirname(runFile()), { recursive: true });
    writeFileSync(runFile(), JSON.stringify({ ...run, fingerprint: fingerprintOf(states, run) }));
  } catch {} // so does a cache that cannot be written
}

function commandChecksum(): string {
  const command = [process.cwd(), process.argv.slice(2), BUNDLE, process.version, output().stdout.isTTY];
  return hash('sha256', JSON.stringify(command));
}

/** With two digits in the name, there are never more than 256 records. */
function runFile(): string {
  return cachePath('figures', `${commandChecksum().slice(0, 2)}.json`);
}

interface FileState {
  path: string;
  /** The ctime, which no program can set back. Absent if there is no such file. */
  changedMs?: number;
  details?: number[];
}

function fingerprintOf(inputs: readonly FileState[], { outputFolders, printed }: Recording): string {
  // a folder of figures may contain the folders of other datasets, which do not matter
  const outputs = outputFolders.flatMap((folder) => statesOf(folder, 1));
  return hash('sha256', JSON.stringify([commandChecksum(), inputs, outputs, printed]));
}

function inputStates({ inputs }: Recording): FileState[] {
  return [BUNDLE, ...new Set(inputs)].flatMap((path) => statesOf(path, Infinity));
}

/** Returns the state of a file, or of a folder and the files up to `depth` levels below it. */
function statesOf(path: string, depth: number): FileState[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) return [{ path }];
  const state = { path, changedMs: stats.ctimeMs, details: [stats.size, stats.mtimeMs, stats.ino] };
  if (!stats.isDirectory()) return [state];
  if (depth === 0) return [];
  return [state, ...readdirSync(path).flatMap((name) => statesOf(join(path, name), depth - 1))];
}
