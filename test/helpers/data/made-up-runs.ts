import { createHash } from 'node:crypto';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { CAPTURE_FORMAT, type CapturedRun, type Manifest } from '../../../collect/capture/format.js';
import { toCsv } from '../../../collect/capture/write.js';
import { formatOutputFile, type OutputFile } from './output-file.js';

/** Registers clean-up. Pass a test's context to clean up after that test, or `afterFile` to do so after the whole file. */
export interface Cleanup {
  onTestFinished(cleanUp: () => void | Promise<void>): void;
}

/** Makes a folder that is removed at the end of the test. */
export function temporaryFolder(context: Cleanup): string {
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'dqlite-reliability-'))); // macOS has a link in this path
  context.onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

export const START_NS = 1_700_000_000_000_000_000n;
export const toNs = (seconds: number) => BigInt(Math.round(seconds * 1e9));

/** Makes `okCount` successful operations, then a failed one for each error. They start 1 ms apart, and operation i takes 1 ms + i ns. */
export function madeUpOutput(okCount: number, errors: readonly string[] = [], start = START_NS): OutputFile {
  const startOf = (i: number): bigint => start + BigInt(i) * 1_000_000n;
  return {
    measurements: Array.from({ length: okCount }, (_, i) => [startOf(i), 1_000_000n + BigInt(i)] as const),
    errors: errors.map((message, i) => [startOf(okCount + i), message] as const),
  };
}

export function writeOutputFiles(folder: string, files: Readonly<Record<string, OutputFile | string>>): void {
  for (const [name, results] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), typeof results === 'string' ? results : formatOutputFile(results));
  }
}

/** Two workers, each with three writes and five reads that succeed. */
export const TWO_WORKERS: Readonly<Record<string, OutputFile>> = {
  '0-exec-1700000060': madeUpOutput(3, ['database is locked', 'database is locked']),
  '0-query-1700000060': madeUpOutput(5, ['context deadline exceeded'], START_NS + 1_000_000_000n),
  '1-exec-1700000060': madeUpOutput(3),
  '1-query-1700000060': madeUpOutput(5, [], START_NS + 1_000_000_000n),
};

export interface MadeUpCapture {
  run?: Partial<CapturedRun>;
  results?: Readonly<Record<string, OutputFile | string>>;
  events?: string;
  evidence?: string;
  /** The text of the file, or its rows. */
  samples?: string | readonly object[];
}

/** Writes a complete capture. The run_id is the name of the folder. */
export function writeCapture(folder: string, capture: MadeUpCapture = {}): void {
  const { samples = DEFAULT_SAMPLES } = capture;
  const files: Record<string, string> = {
    'events.csv': capture.events ?? DEFAULT_EVENTS,
    'samples.csv': typeof samples === 'string' ? samples : toCsv('samples', samples),
    ...(capture.evidence && { 'evidence.csv': capture.evidence }),
  };
  for (const [name, results] of Object.entries(capture.results ?? TWO_WORKERS)) {
    files[`results/${name}`] = typeof results === 'string' ? results : formatOutputFile(results);
  }
  writeOutputFiles(folder, files);
  const manifest: Manifest = {
    format: CAPTURE_FORMAT,
    run: { ...DEFAULT_RUN, run_id: basename(folder), ...capture.run },
    files: Object.entries(files).map(([path, text]) => ({
      path,
      bytes: Buffer.byteLength(text),
      sha256: createHash('sha256').update(text).digest('hex'),
    })),
  };
  writeFileSync(join(folder, 'manifest.json'), JSON.stringify(manifest, null, 2));
}

export function contentsByPath(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.sort().map((path) => [path, readFileSync(path, 'base64')]));
}

const DEFAULT_EVENTS = `${toCsv('events', [])}${START_NS},workload_started,,raft1,
${START_NS + 60_000_000_000n},workload_ended,,raft1,"as planned, in time"
`;

const DEFAULT_SAMPLES = `${toCsv('samples', [])}${START_NS},raft1,1000,0,5000000,,3,0,0,4096,8192,100,200
${START_NS},raft2,900,,5000000,,3,0,0,4096,8192,100,200
`;

const DEFAULT_RUN = {
  campaign: 'made-up',
  scenario: 'baseline',
  fault: 'none',
  target_role: 'none',
  workers: 2,
  workload: 'write100-then-read',
  duration_s: 60,
  trial: 1,
  driver_node: 'raft1',
  driver_role: 'leader',
  started_at: '2023-11-14T22:13:20.000Z',
  status: 'complete',
  runtime: 'process',
  source: 'measured',
} as CapturedRun;
