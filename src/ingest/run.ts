import { join } from 'node:path';
import { CAPTURE } from '../../collect/capture/format.js';
import { UserError } from '../common/errors.js';
import { NOT_KNOWN, type OptionalColumn, type Row, TABLES } from '../dataset/schema.js';
import type { BenchmarkFile } from './find-runs.js';
import type { Log } from './logs/log.js';
import type { Series } from './series/run.js';
import type { StatedRun } from './stated-run.js';
import type { StatedTimes } from './stated-time.js';
import type { FurtherResult, StatedOutage, Total } from './totals/run.js';

/** A run while it is being ingested. Its row is filled in as its files are read. */
export interface RunToIngest {
  /** The folder of the run, as messages name it. */
  folder: string;
  row: Row<'runs'>;
  benchmarkFiles: BenchmarkFile[];
  /** The files of a load tool, if they have the run's requests. */
  log?: Log;
  /** The path of a Jepsen history, if it has the run's requests. */
  history?: string;
  /** Only for a run without single requests: its totals, and all that its file and the user tell about it. */
  totals?: Total[];
  told?: StatedRun;
  /** Those of its columns that only an option for all runs states. */
  fromOptions?: string[];
  /** The user's own parameters, by their headings. Those that are equal in all runs are among them. */
  parameters?: Readonly<Record<string, string>>;
  furtherResults?: FurtherResult[];
  /** Its throughput over time, if it was imported as that. */
  series?: Series;
  /** Its outage, if it was imported as a number. */
  outage?: StatedOutage;
  /** Whether the run took turns with others. Its totals then come from the requests in its capture. */
  isSliced?: true;
  /** When the fault came and went, if the user told. */
  stated?: StatedTimes;
  /** The folder with `client.json` and `attempts.csv`. Null if the run lacks one of these files. */
  clientFolder: string | null;
  /** The SHA-256 of each file in the capture's folder `results`, by name, as the manifest lists it. */
  checksums: ReadonlyMap<string, string>;
  events: Row<'events'>[];
  evidence: Row<'evidence'>[];
  samples: Row<'samples'>[];
  /** What is missing or unreliable. A run with a problem gets the status `partial`, unless its status is `failed`. */
  problems: string[];
  notes: string[];
}

/** A chosen limit for the length of a run. Results have a row for each of its seconds. */
export const MAX_SPAN_DAYS = 7;

/** The optional columns of `runs`, all set to null. */
export const EMPTY_COLUMNS = Object.fromEntries(
  TABLES.runs.columns.filter((column) => 'optional' in column).map(({ name }) => [name, null]),
) as Pick<Row<'runs'>, OptionalColumn<'runs'>>;

/** What all runs without a capture begin with. */
export const IMPORTED_COLUMNS = {
  ...EMPTY_COLUMNS,
  campaign: 'imported',
  trial: 1,
  status: 'complete',
  runtime: NOT_KNOWN,
  source: 'imported',
} as const;

/** Returns the row of the table `sources` for a file. The operations of a failed run are not used, so their lines count as refused. */
export function sourceRowOf(
  { row }: RunToIngest,
  file: Omit<Row<'sources'>, 'run_id' | 'lines_refused'>,
): Row<'sources'> {
  const [lines_kept, lines_refused] = row.status === 'failed' ? [0, file.lines_kept] : [file.lines_kept, 0];
  return { ...file, run_id: row.run_id, lines_kept, lines_refused };
}

export function changedFileError(path: string, folder: string): UserError {
  return new UserError(
    `${path} was changed: its SHA-256 differs from the one in ${join(folder, CAPTURE.manifest)}. Copy the capture again from where it was made`,
  );
}

export function workersWithoutFiles(workers: number, files: readonly BenchmarkFile[]): string[] {
  const workersWithFiles = new Set(files.map(({ worker }) => worker));
  const missing = Array.from({ length: workers }, (_, i) => i).filter((i) => !workersWithFiles.has(i));
  return missing.map((worker) => `worker ${worker} has no results file`);
}
