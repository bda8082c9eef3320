import { z } from '../../src/common/bundled/zod.js';
import { type Column, type Row, TABLES } from '../../src/dataset/schema.js';

/**
 * The files of one run, in a folder named after its run_id:
 *
 *     manifest.json   the run as a row of `runs`, and every file with its size and sha256
 *     results/        the output files of the driver, unchanged. The client writes client.json and attempts.csv.
 *                     The 2022 benchmark writes <worker>-<exec|query>-<unix seconds>
 *                     The files of a stack's own load keep their names, but are unpacked, and have no secrets. If the toolkit has made
 *                     the final reads for it, they are a table beside them
 *     load.json       only for a stack's own load: the `columns` and `values` of its field `load`
 *     events.csv      rows of `events` without run_id and time_s
 *     evidence.csv    rows of `evidence` without run_id
 *     samples.csv     rows of `samples` without run_id; an empty field is null
 *     slices.csv      only for a run that took turns with others: `SLICE_COLUMNS`. Its attempts.csv has the requests of these slices, and
 *                     its client.json is that of the whole load, which other runs shared
 *     logs/           the output of each node
 *
 * `ingest` computes the rest of a dataset from these files.
 */
export const CAPTURE = {
  manifest: 'manifest.json',
  results: 'results',
  load: 'load.json',
  /** In `results`. */
  finalReads: 'final-reads.toolkit.csv',
  events: 'events.csv',
  evidence: 'evidence.csv',
  samples: 'samples.csv',
  slices: 'slices.csv',
  logs: 'logs',
} as const;

/** The version of this layout. Raise the version only if older readers would misread the files, not for a new optional column. */
export const CAPTURE_FORMAT = 2;

/** The columns of the table `slices` that need no requests. */
export const SLICE_FACTS = [
  'kind',
  'round',
  'start_ns',
  'severity_share',
  'load_cores',
  'server_cores',
  'leader_cores',
  'target_cores',
  'memory_bytes',
  'major_faults',
] as const;
/** The requests that begin from `from_ns` on count. None begins after `to_ns`, and all have ended by `end_ns`. */
export const SLICE_BOUNDS = ['first_operation', 'operations', 'from_ns', 'to_ns', 'end_ns'] as const;
export const SLICE_COLUMNS = [...SLICE_FACTS, ...SLICE_BOUNDS];

export type CapturedSlice = Pick<Row<'slices'>, Exclude<(typeof SLICE_FACTS)[number], 'kind'>> &
  Record<'kind', 'read' | 'write' | 'mixed'> &
  Record<'first_operation' | 'operations', number> &
  Record<'from_ns' | 'to_ns' | 'end_ns', bigint>;

export const COLUMNS_FROM_INGEST = [
  'acknowledged_writes',
  'load_lag_ms',
  'run_flags',
  'consistency',
  'consistency_model',
  'consistency_reason',
  'consistency_witness',
] as const;

export type CapturedRun = Omit<
  Row<'runs'>,
  (typeof COLUMNS_FROM_INGEST)[number] | 'machines' | 'file_system'
> &
  Partial<Pick<Row<'runs'>, 'machines' | 'file_system'>>;

export type Manifest = Omit<z.infer<typeof manifestSchema>, 'run'> & { run: CapturedRun };

const SCHEMAS = {
  VARCHAR: z.string(),
  BIGINT: z.int(),
  INTEGER: z.int(),
  DOUBLE: z.number(),
  BOOLEAN: z.boolean(),
};

/** Returns the schema for the values of a column. An optional column defaults to null, because a stored capture may not have it. */
function columnSchema(column: Column): z.ZodType {
  const type: z.ZodType = column.oneOf ? z.enum(column.oneOf as [string, ...string[]]) : SCHEMAS[column.type];
  return column.optional ? type.nullable().default(null) : type;
}

const capturedColumns = (TABLES.runs.columns as readonly Column[]).filter(
  ({ name }) => !(COLUMNS_FROM_INGEST as readonly string[]).includes(name),
);

export const runSchema = z.strictObject({
  ...Object.fromEntries(capturedColumns.map((column) => [column.name, columnSchema(column)])),
  workers: z.int(), // only an imported run may lack them
});

/** Checks a manifest except for its `run`. `ingest` first converts the `run` of an older format, and then checks it with `runSchema`. */
export const manifestSchema = z.strictObject({
  format: z.int(),
  run: z.record(z.string(), z.unknown()),
  /** Each path is relative to the capture's folder, with forward slashes. */
  files: z.array(z.strictObject({ path: z.string(), bytes: z.int(), sha256: z.string().length(64) })),
});
