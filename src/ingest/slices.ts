// Reads the interleaved runs of a study. Such a run consists of short slices, which alternate with those of
// other runs. The dataset gets its slices and their totals. Its requests get a table of their own, if any,
// because every result over time would mistake the gaps between the slices for outages.

import { join } from 'node:path';
import { CAPTURE } from '../../collect/capture/format.js';
import { checksum } from '../common/checksum.js';
import { createTable } from '../dataset/append.js';
import { type Duck, SAME_BYTES, withSettings } from '../dataset/duck.js';
import { type Row, TABLES } from '../dataset/schema.js';
import { writeTable } from '../dataset/write-table.js';
import { isDisturbed } from '../vocabulary/flags.js';
import { ATTEMPTS_FILE, readClientFile, STACK_PROGRAM } from './attempts.js';
import { changedFileError, type RunToIngest, sourceRowOf } from './run.js';
import {
  countAttempts,
  countWholeSlices,
  hasTooFewCountedRequests,
  keepRequests,
  loadSlicedRun,
  queryLatencies,
  queryQuantiles,
  querySlices,
} from './slice-queries.js';
import { sumSlices } from './slice-totals.js';

export interface SliceRows {
  slices: Row<'slices'>[];
  sources: Row<'sources'>[];
  /** Rows of the table `latencies`. */
  quantiles: object[];
}

const KEPT_REQUESTS = 'kept_requests';

/**
 * Returns the rows of all complete interleaved runs, and sets the `totals` of each such run.
 * @param requestsFolder the dataset into which `slice_requests` is written, if the user wants that table
 */
export async function readSlices(
  duck: Duck,
  runs: readonly RunToIngest[],
  signal?: AbortSignal,
  requestsFolder?: string,
): Promise<SliceRows> {
  const rows: SliceRows = { slices: [], sources: [], quantiles: [] };
  if (requestsFolder) await createTable(duck, TABLES.slice_requests, KEPT_REQUESTS);
  for (const run of runs.filter(hasUsableSlices)) {
    signal?.throwIfAborted();
    const { slices, sources, quantiles } = await readSlicedRun(duck, run);
    rows.slices.push(...slices);
    rows.sources.push(...sources);
    rows.quantiles.push(...quantiles);
    if (requestsFolder) await keepRequests(duck, run.row.run_id, KEPT_REQUESTS);
  }
  if (requestsFolder && rows.slices.length > 0)
    await withSettings(duck, SAME_BYTES, () =>
      writeTable(duck, TABLES.slice_requests, requestsFolder, KEPT_REQUESTS),
    );
  return rows;
}

function hasUsableSlices({ isSliced, row, problems }: RunToIngest): boolean {
  return isSliced === true && row.status !== 'failed' && problems.length === 0;
}

async function readSlicedRun(duck: Duck, run: RunToIngest): Promise<SliceRows> {
  const attemptsPath = join(run.folder, CAPTURE.results, ATTEMPTS_FILE);
  const fileChecksum = await checksum(attemptsPath);
  if (run.checksums.get(ATTEMPTS_FILE) !== fileChecksum.sha256)
    throw changedFileError(attemptsPath, run.folder);

  const { anchor, program, config } = readClientFile(join(run.folder, CAPTURE.results, 'client.json'));
  const clockOffsetNs = anchor.unix_ns - BigInt(anchor.reading_ns);
  await loadSlicedRun(duck, run, attemptsPath, clockOffsetNs);

  // If most workers spend a whole slice in their first request, skipping the warm-up would leave only the
  // fastest workers, which overstates the throughput.
  const workers = run.row.workers ?? 1;
  const hasLongRequests = await hasTooFewCountedRequests(duck, workers);
  if (hasLongRequests) await countWholeSlices(duck);

  const slices = await querySlices(duck, workers);
  const latencies = await queryLatencies(duck);
  const isSingleThreaded = program.startsWith(STACK_PROGRAM);
  const nodeCount = config.addresses.length;
  run.totals = sumSlices({ run, workers, nodeCount, slices, latencies, isSingleThreaded, hasLongRequests });
  if (isDisturbed(run.row)) run.row.run_flags = 'other_cpu';

  const quantiles = await queryQuantiles(duck, run.row.run_id);
  const source = attemptsSource(run, fileChecksum, await countAttempts(duck));
  return { slices, sources: [source], quantiles };
}

function attemptsSource(
  run: RunToIngest,
  { bytes, sha256 }: Pick<Row<'sources'>, 'bytes' | 'sha256'>,
  attemptCount: number,
): Row<'sources'> {
  const headerLines = 1;
  return sourceRowOf(run, {
    worker: null,
    op: null,
    file: ATTEMPTS_FILE,
    bytes,
    sha256,
    lines: attemptCount + headerLines,
    lines_kept: attemptCount,
    lines_layout: headerLines,
    lines_cut: 0,
  });
}
