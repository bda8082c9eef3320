import { shuffled } from '../../src/common/random.js';
import type { SliceOrder, SliceReport } from '../model/load.js';
import type { OperationType, StudyConfiguration } from './configurations.js';

/** Shorter slices would share more of the machine's changing speed, but would be mostly their start. */
const MIN_SLICE_MS = { read: 80, write: 200 };
/** Four periods of the kernel's CPU limit. A node begins a slice with a whole quota. */
const MIN_CPU_LIMIT_MS = 400;
const MAX_SLICE_MS = 5000;
/** A slice lasts as long as this many requests of a worker. */
const REQUESTS_PER_SLICE = 10;
/** The share of a slice at its start that does not count: workers begin in step, and caches are cold. */
const WARM_UP_SHARE = 0.2;
const MIN_ROUNDS = 3;
/** A setting that serves nothing in this many slices in a row gets no more, because each would wait for the deadline. */
const MAX_IDLE_SLICES = 3;

export interface SliceRunner<R extends SliceReport = SliceReport> {
  readonly setting: StudyConfiguration;
  readonly minSliceMs?: number | undefined;
  run(kind: OperationType, ms: number): Promise<R>;
}

export interface Slice<R extends SliceReport = SliceReport> {
  readonly kind: SliceOrder['kind'];
  /** From 1. */
  readonly round: number;
  readonly ms: number;
  /** The requests at its start do not count for so long. */
  readonly warmUpMs: number;
  readonly report: R;
}

interface TurnOptions {
  readonly kind: OperationType;
  readonly seconds: number;
  /** The load of the faults and their baseline. */
  readonly workers: number;
  readonly random: () => number;
  readonly nowMs?: () => number;
}

/**
 * Lets settings take turns, in a new order in each round, until the time is up. A first slice of each tells how long its requests take, and
 * does not count. Only whole rounds are made, so that all settings meet the same machine.
 */
export async function interleave<R extends SliceReport>(
  all: readonly SliceRunner<R>[],
  { kind, seconds, workers, random, nowMs = () => performance.now() }: TurnOptions,
): Promise<Map<SliceRunner<R>, Slice<R>[]>> {
  const runners = [];
  for (const runner of shuffled(
    all.filter(({ setting }) => setting.turns[kind] > 0),
    random,
  )) {
    const minMs =
      runner.setting.fault?.kind === 'cpu-limit' && kind === 'write'
        ? MIN_CPU_LIMIT_MS
        : Math.max(MIN_SLICE_MS[kind], runner.minSliceMs ?? 0);
    const ms = sliceLengthMs(await runner.run(kind, minMs), runner.setting.workers, minMs);
    runners.push({ runner, ms, turns: [] as Slice<R>[] });
  }
  const slices = runners.flatMap((one) => Array.from({ length: one.runner.setting.turns[kind] }, () => one));
  const start = nowMs();
  // another round begins if more than half of it fits
  const hasTime = (done: number) => (nowMs() - start) * (1 + 0.5 / done) < 1000 * seconds;
  const hasTwins = new Set(all.map(({ setting }) => setting.cluster)).size > 1;
  let last: StudyConfiguration | undefined;
  const isFairAfter = (previous: StudyConfiguration | undefined, { setting }: SliceRunner<R>) =>
    kind === 'write' || setting.workers !== workers || mayFollow(previous, setting, hasTwins);
  for (let round = 1; round <= MIN_ROUNDS || (slices.some(isServing) && hasTime(round - 1)); round++)
    for (const waiting = shuffled(slices, random); waiting.length > 0; ) {
      const index = waiting.findIndex(({ runner }) => isFairAfter(last, runner));
      const [one] = waiting.splice(Math.max(index, 0), 1);
      if (!one || !isServing(one)) continue;
      if (index < 0) {
        // a slice that does not count comes between
        const between = shuffled(runners.filter(isServing), random).find(({ runner }) =>
          isFairAfter(runner.setting, one.runner),
        );
        await between?.runner.run(kind, MIN_SLICE_MS[kind]);
      }
      one.turns.push({
        kind,
        round,
        ms: one.ms,
        warmUpMs: WARM_UP_SHARE * one.ms,
        report: await one.runner.run(kind, one.ms),
      });
      last = one.runner.setting;
    }
  return new Map(runners.map(({ runner, turns }) => [runner, turns]));
}

/**
 * Reads are a few per cent faster right after a slice on their own cluster, and slower after CPU hogs. That would favour the cluster with the
 * most settings, and look like the effect of a fault on a follower. So no setting that is compared so finely follows either.
 */
function mayFollow(
  previous: StudyConfiguration | undefined,
  next: StudyConfiguration,
  hasTwins: boolean,
): boolean {
  if (!previous || hasHogs(next)) return true;
  return !hasHogs(previous) && !(hasTwins && previous.cluster === next.cluster);
}

const hasHogs = ({ fault }: StudyConfiguration) => fault?.kind.startsWith('cpu-contention') ?? false;

function isServing({ turns }: { turns: readonly Slice[] }): boolean {
  return turns.length < MAX_IDLE_SLICES || turns.slice(-MAX_IDLE_SLICES).some(({ report }) => report.ok > 0);
}

function sliceLengthMs(
  { start_ns, end_ns, operations }: SliceReport,
  workers: number,
  minMs: number,
): number {
  const latencyMs = ((end_ns - start_ns) / 1e6) * (workers / Math.max(operations, workers));
  return Math.round(Math.min(Math.max(minMs, REQUESTS_PER_SLICE * latencyMs), MAX_SLICE_MS));
}
