// Sums the slices of a study's run into its throughput and latency, with notes on their reliability.

import type { Row } from '../dataset/schema.js';
import { databaseDescription, isBuiltIn } from '../vocabulary/databases.js';
import { isDisturbed } from '../vocabulary/flags.js';
import { NOTE_SEPARATOR, NOTES } from '../vocabulary/notes.js';
import { eachPercentile } from '../vocabulary/percentiles.js';
import type { RunToIngest } from './run.js';
import { notesOnCpus } from './shared-cpus.js';
import type { LatencyStatistics } from './slice-queries.js';
import type { Total } from './totals/run.js';

export interface SlicedRun {
  run: RunToIngest;
  workers: number;
  nodeCount: number;
  slices: readonly Row<'slices'>[];
  latencies: readonly LatencyStatistics[];
  /** Whether the load generator has only one thread, as with a TypeScript driver. */
  isSingleThreaded: boolean;
  /** Whether requests took about as long as a slice. */
  hasLongRequests: boolean;
}

/** The sums over the slices of one operation type. */
interface SliceSums {
  operationType: Row<'slices'>['kind'];
  sliceCount: number;
  seconds: number;
  ok: number;
  failed: number;
  loadCores: number;
  serverCores: number;
  /** Undefined if no request was counted. */
  latency: LatencyStatistics | undefined;
}

const SATURATED_CORE_FRACTION = 0.8;
const MIN_BUSY_WORKER_FRACTION = 0.9;
const MAX_QUEUED_FRACTION = 0.5;
const MIN_REQUESTS_FOR_P99 = 1000;
/** Within one cycle, the cost of a healthy write in dqlite doubles, which gives a trend of about 0.6. */
const MIN_TREND = 0.55;
const MIN_TREND_S = 5;
/** With fewer, a quarter of the run may hold no request by chance. */
const MIN_TREND_REQUESTS_PER_WORKER = 10;

/** Returns a total for each operation type of the run. */
export function sumSlices(sliced: SlicedRun): Total[] {
  const operationTypes = new Set(sliced.slices.map((slice) => slice.kind));
  return [...operationTypes].map((operationType) => {
    const sums = sumOperationType(sliced, operationType);
    const { latency, seconds, ok, failed } = sums;
    return {
      mean_ms: latency?.mean_ms ?? null,
      ...eachPercentile((_, column) => latency?.[column] ?? null),
      kind: operationType,
      seconds,
      throughput_per_s: seconds > 0 ? ok / seconds : 0,
      failed_per_s: seconds > 0 ? failed / seconds : null,
      note: collectNotes(sliced, sums).join(NOTE_SEPARATOR) || null,
    };
  });
}

function sumOperationType(sliced: SlicedRun, operationType: SliceSums['operationType']): SliceSums {
  const slices = sliced.slices.filter(({ kind }) => kind === operationType);
  return {
    operationType,
    sliceCount: slices.length,
    seconds: sumBy(slices, (slice) => slice.seconds),
    ok: sumBy(slices, (slice) => slice.ok),
    failed: sumBy(slices, (slice) => slice.failed),
    loadCores: sumBy(slices, (slice) => slice.load_cores),
    serverCores: sumBy(slices, (slice) => slice.server_cores),
    latency: sliced.latencies.find(({ kind }) => kind === operationType),
  };
}

function collectNotes(sliced: SlicedRun, sums: SliceSums): string[] {
  const { row, events } = sliced.run;
  const notes: string[] = [];
  if (wasLeaderReplaced(events)) notes.push(NOTES.leaderReplaced);
  if (sliced.hasLongRequests) notes.push(NOTES.longRequests);
  else if (waitsInLoadGenerator(sliced, sums)) notes.push(NOTES.generatorWaits);
  if (queuesWritesInClient(row, sums)) notes.push(NOTES.queued);
  if (hasTooFewRequestsForP99(sums)) notes.push(NOTES.fewRequests);
  if (isThroughputFalling(sliced, sums)) notes.push(NOTES.falling);
  if (isLoadGeneratorSaturated(sliced, sums)) notes.push(NOTES.loadIsLimit);
  notes.push(...notesOnCpuUse(sliced, sums));
  if (targetsIdleFollower(row, sums)) notes.push(NOTES.idle);
  if (isDisturbed(row)) notes.push(NOTES.disturbed);
  return notes;
}

function wasLeaderReplaced(events: readonly Row<'events'>[]): boolean {
  const leaders = events.filter(({ event }) => event === 'leader_changed').map(({ node }) => node);
  return new Set(leaders).size > 1;
}

/**
 * By Little's law, throughput times latency is the number of workers with a request in flight. The other
 * workers were waiting in the load generator.
 */
function waitsInLoadGenerator(
  { run, workers, latencies }: SlicedRun,
  { latency, failed, seconds }: SliceSums,
): boolean {
  if (!latency || latency.mean_ms === null || failed > 0) return false;
  // In a mixed workload, reads and writes share the workers.
  const concurrent = clientSettings(run.row).mix ? latencies : [latency];
  const busyWorkers = sumBy(concurrent, ({ busy_s }) => busy_s) / seconds;
  return busyWorkers < MIN_BUSY_WORKER_FRACTION * workers;
}

function queuesWritesInClient(run: Row<'runs'>, { operationType, latency }: SliceSums): boolean {
  const queuedFraction = latency?.queued_fraction ?? 0;
  return operationType === 'write' && queuedFraction > MAX_QUEUED_FRACTION && serializesWrites(run);
}

/** Only dqlite's client makes writes wait for each other, and only these policies do not batch them. */
function serializesWrites(run: Row<'runs'>): boolean {
  const database = run.database ?? 'dqlite';
  const { policy = 'one-writer' } = clientSettings(run);
  const isDqlite = isBuiltIn(database) && databaseDescription(database).speaksDqlite === true;
  return isDqlite && ['one-writer', 'kine-2023'].includes(policy);
}

function hasTooFewRequestsForP99({ latency, ok }: SliceSums): boolean {
  const hasP99 = latency !== undefined && latency.p99_ms !== null;
  return hasP99 && ok < MIN_REQUESTS_FOR_P99;
}

function isThroughputFalling({ workers }: SlicedRun, { latency, seconds, ok }: SliceSums): boolean {
  const hasEnoughData = seconds >= MIN_TREND_S && ok >= MIN_TREND_REQUESTS_PER_WORKER * workers;
  return hasEnoughData && (latency?.trend ?? 1) < MIN_TREND;
}

/**
 * A single-threaded load generator limits the throughput when it uses most of a core. The Go client has
 * several threads, so it must also use over twice as much CPU time as the nodes.
 */
function isLoadGeneratorSaturated({ isSingleThreaded }: SlicedRun, sums: SliceSums): boolean {
  const fillsCore = sums.loadCores >= SATURATED_CORE_FRACTION * sums.sliceCount;
  return fillsCore && (isSingleThreaded || sums.loadCores > 2 * sums.serverCores);
}

function notesOnCpuUse({ run, nodeCount }: SlicedRun, sums: SliceSums): string[] {
  const loadCores = sums.loadCores / sums.sliceCount;
  const serverCores = sums.serverCores / sums.sliceCount;
  const isWriting = sums.operationType === 'write' || Boolean(clientSettings(run.row).mix?.write);
  return notesOnCpus(run, { nodeCount, isWriting, loadCores, serverCores });
}

/** Without writes, a follower has nothing to replicate. */
function targetsIdleFollower(run: Row<'runs'>, { operationType }: SliceSums): boolean {
  return run.target_role === 'follower' && operationType === 'read' && !clientSettings(run).mix?.write;
}

function clientSettings(run: Row<'runs'>): { mix?: { write?: number }; policy?: string } {
  return JSON.parse(run.client_settings ?? '{}');
}

function sumBy<Item>(items: readonly Item[], getValue: (item: Item) => number | null): number {
  return items.reduce((sum, item) => sum + (getValue(item) ?? 0), 0);
}
