// Alternates between configurations in short slices, so that changes in the machine's speed affect all alike.

import { shuffled } from '../../src/common/random.js';
import type { Cluster } from '../model/cluster.js';
import type { SliceOrder, SliceReport } from '../model/load.js';
import {
  countClusters,
  type OperationType,
  type StudyConfiguration,
  slicesPerRound,
} from './configurations.js';

/** Shorter slices would cancel more of the machine's changing speed, but would consist mostly of warm-up. */
const MIN_SLICE_MS = { read: 80, write: 200 };
/** Four periods of the kernel's CPU limit, because a node begins a slice with a full quota. */
const MIN_CPU_LIMIT_MS = 400;
const MAX_SLICE_MS = 5000;
/** A slice lasts as long as this many requests of a worker. */
const REQUESTS_PER_SLICE = 10;
/** The start of a slice does not count, because all workers begin at once, and caches are cold. */
const DISCARDED_START_FRACTION = 0.2;
const MIN_ROUNDS = 3;
/** The mean pause between two slices of a local study, in which it takes samples and switches faults. */
const LOCAL_PAUSE_MS = 12;
/**
 * After this many slices in a row without a successful request, a configuration gets no more, because each
 * would wait for the timeout.
 */
const MAX_IDLE_SLICES = 3;

export interface SliceRunner<R extends SliceReport = SliceReport> {
  readonly configuration: StudyConfiguration;
  readonly minSliceMs?: number | undefined;
  /** Only a cluster on other machines has `clocks`. */
  readonly cluster?: Pick<Cluster, 'clocks'>;
  runSlice(operationType: OperationType, ms: number): Promise<R>;
}

export interface Slice<R extends SliceReport = SliceReport> {
  readonly kind: SliceOrder['kind'];
  /** Counts from 1. */
  readonly round: number;
  readonly ms: number;
  /** Requests in this first part of the slice do not count. */
  readonly warmUpMs: number;
  readonly report: R;
}

interface InterleaveOptions {
  readonly operationType: OperationType;
  readonly seconds: number;
  /** The number of workers under the faults and in their baseline. */
  readonly workers: number;
  readonly random: () => number;
  readonly nowMs?: () => number;
}

/** A runner with its slice length, and its slices so far. */
interface Participant<R extends SliceReport = SliceReport> {
  readonly runner: SliceRunner<R>;
  readonly sliceMs: number;
  readonly slices: Slice<R>[];
}

interface Interleaving extends InterleaveOptions {
  readonly participants: readonly Participant[];
  readonly hasSeveralClusters: boolean;
  /** How much of `seconds` the rounds have used. */
  usedMs: number;
  /** Who ran the latest slice that counts. */
  previous?: Participant;
}

/**
 * Runs rounds of slices, each in a new random order, until the time is up. A round is never cut short, so
 * that all configurations see the same conditions.
 */
export async function interleave<R extends SliceReport>(
  runners: readonly SliceRunner<R>[],
  options: InterleaveOptions,
): Promise<Map<SliceRunner<R>, Slice<R>[]>> {
  const participants = await probeSliceLengths(runners, options);
  const hasSeveralClusters = countClusters(runners.map((runner) => runner.configuration)) > 1;
  const interleaving: Interleaving = { ...options, participants, hasSeveralClusters, usedMs: 0 };

  for (let round = 1; ; round++) {
    await runRound(round, interleaving);
    if (round < MIN_ROUNDS) continue;
    // another round begins if more than half of it fits
    const middleOfNextRoundMs = interleaving.usedMs * (1 + 0.5 / round);
    const hasTime = middleOfNextRoundMs < 1000 * options.seconds;
    if (!hasTime || !participants.some(isResponding)) break;
  }
  return new Map(participants.map(({ runner, slices }) => [runner, slices]));
}

/** Runs a first slice of each configuration, which does not count, to see how long its requests take. */
async function probeSliceLengths<R extends SliceReport>(
  runners: readonly SliceRunner<R>[],
  { operationType, random }: InterleaveOptions,
): Promise<Participant<R>[]> {
  const activeRunners = runners.filter((runner) => slicesPerRound(runner.configuration, operationType) > 0);
  const participants: Participant<R>[] = [];
  for (const runner of shuffled(activeRunners, random)) {
    const minMs = minSliceLengthMs(runner, operationType);
    const probe = await runner.runSlice(operationType, minMs);
    const sliceMs = sliceLengthMs(probe, runner.configuration.workers, minMs);
    participants.push({ runner, sliceMs, slices: [] });
  }
  return participants;
}

async function runRound(round: number, interleaving: Interleaving): Promise<void> {
  const { operationType } = interleaving;
  const waiting = randomOrderOfRound(interleaving);
  while (waiting.length > 0) {
    const index = waiting.findIndex((candidate) => mayFollow(interleaving.previous, candidate, interleaving));
    const needsSpacer = index < 0;
    const [next] = waiting.splice(needsSpacer ? 0 : index, 1);
    if (!next || !isResponding(next)) continue;
    if (needsSpacer) await runSpacerBefore(next, interleaving);

    const ms = next.sliceMs;
    const report = await runTimedSlice(next.runner, ms, interleaving);
    next.slices.push({ kind: operationType, round, ms, warmUpMs: DISCARDED_START_FRACTION * ms, report });
    interleaving.previous = next;
  }
}

/** Lists each participant once for each slice that it gets in a round. */
function randomOrderOfRound({ participants, operationType, random }: Interleaving): Participant[] {
  const entries = participants.flatMap((participant) => {
    const length = slicesPerRound(participant.runner.configuration, operationType);
    return Array.from({ length }, () => participant);
  });
  return shuffled(entries, random);
}

/** Runs a short slice that does not count, of a configuration that `next` may follow. */
async function runSpacerBefore(next: Participant, interleaving: Interleaving): Promise<void> {
  const { participants, operationType, random } = interleaving;
  const candidates = shuffled(participants.filter(isResponding), random);
  const spacer = candidates.find((candidate) => mayFollow(candidate, next, interleaving));
  if (spacer) await runTimedSlice(spacer.runner, MIN_SLICE_MS[operationType], interleaving);
}

/**
 * Runs a slice, and adds its time to `usedMs`. The round trips to other machines do not count, so that a
 * distant study gets as many rounds as a local one.
 */
async function runTimedSlice(
  runner: SliceRunner,
  ms: number,
  interleaving: Interleaving,
): Promise<SliceReport> {
  const { operationType, nowMs = () => performance.now() } = interleaving;
  const startMs = nowMs();
  const report = await runner.runSlice(operationType, ms);
  const underLoadMs = (report.end_ns - report.start_ns) / 1e6;
  interleaving.usedMs += runner.cluster?.clocks ? underLoadMs + LOCAL_PAUSE_MS : nowMs() - startMs;
  return report;
}

/**
 * Reads are a few per cent faster right after a slice on their own cluster, and slower after CPU hogs. That
 * would favour the cluster with the most configurations, and look like the effect of a fault on a follower.
 * So a configuration for which a few per cent matter follows neither.
 */
function mayFollow(
  previous: Participant | undefined,
  next: Participant,
  { operationType, workers, hasSeveralClusters }: Interleaving,
): boolean {
  if (!previous || operationType === 'write') return true;
  const earlier = previous.runner.configuration;
  const later = next.runner.configuration;
  const isSensitive = later.workers === workers && !hasCpuHogs(later);
  if (!isSensitive) return true;
  if (hasCpuHogs(earlier)) return false;
  return !hasSeveralClusters || earlier.cluster !== later.cluster;
}

function hasCpuHogs({ fault }: StudyConfiguration): boolean {
  return fault?.kind.startsWith('cpu-contention') ?? false;
}

function isResponding({ slices }: Participant): boolean {
  if (slices.length < MAX_IDLE_SLICES) return true;
  return slices.slice(-MAX_IDLE_SLICES).some(({ report }) => report.ok > 0);
}

function minSliceLengthMs(runner: SliceRunner, operationType: OperationType): number {
  if (runner.configuration.fault?.kind === 'cpu-limit' && operationType === 'write') return MIN_CPU_LIMIT_MS;
  return Math.max(MIN_SLICE_MS[operationType], runner.minSliceMs ?? 0);
}

function sliceLengthMs(probe: SliceReport, workers: number, minMs: number): number {
  const probeMs = (probe.end_ns - probe.start_ns) / 1e6;
  const latencyMs = probeMs * (workers / Math.max(probe.operations, workers));
  const wantedMs = Math.max(minMs, REQUESTS_PER_SLICE * latencyMs);
  return Math.round(Math.min(wantedMs, MAX_SLICE_MS));
}
