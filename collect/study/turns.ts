import { shuffled } from '../../src/common/random.js';
import type { SliceReport } from '../model/load.js';
import { FAULT_WORKERS, type Kind, type Setting } from './settings.js';

/** Shorter slices would share more of the machine's changing speed, but would be mostly their start. */
const MIN_SLICE_MS = { read: 80, write: 200 };
/** Four periods of the kernel's CPU limit. A node begins a slice with a whole quota. */
const MIN_CPU_LIMIT_MS = 400;
const MAX_SLICE_MS = 5000;
/** A slice lasts as long as this many requests of a worker. */
const REQUESTS_PER_SLICE = 10;
/** The share of a slice at its start that does not count: workers begin in step, and caches are cold. */
export const WARM_UP_SHARE = 0.2;
const MIN_ROUNDS = 3;
/** A setting that serves nothing in this many slices in a row gets no more, because each would wait for the deadline. */
const MAX_IDLE_SLICES = 3;

export interface Player<R extends SliceReport = SliceReport> {
  readonly setting: Setting;
  play(kind: Kind, ms: number): Promise<R>;
}

export interface Turn<R extends SliceReport = SliceReport> {
  readonly kind: Kind;
  /** From 1. */
  readonly round: number;
  readonly ms: number;
  readonly report: R;
}

interface TurnOptions {
  readonly kind: Kind;
  readonly seconds: number;
  readonly random: () => number;
  /** The length of all slices. Default: as short as the latency of a setting allows. */
  readonly sliceMs?: number | undefined;
  readonly nowMs?: () => number;
}

/**
 * Lets settings take turns, in a new order in each round, until the time is up. A first slice of each tells how long its requests take, and
 * does not count. Only whole rounds are made, so that all settings meet the same machine.
 */
export async function takeTurns<R extends SliceReport>(
  all: readonly Player<R>[],
  { kind, seconds, random, sliceMs, nowMs = () => performance.now() }: TurnOptions,
): Promise<Map<Player<R>, Turn<R>[]>> {
  const players = [];
  for (const player of shuffled(
    all.filter(({ setting }) => setting.turns[kind] > 0),
    random,
  )) {
    const minMs =
      player.setting.fault?.kind === 'cpu-limit' && kind === 'write' ? MIN_CPU_LIMIT_MS : MIN_SLICE_MS[kind];
    const ms = sliceMs ?? sliceLengthMs(await player.play(kind, minMs), player.setting.workers, minMs);
    players.push({ player, ms, turns: [] as Turn<R>[] });
  }
  const slices = players.flatMap((one) =>
    Array.from({ length: sliceMs ? 1 : one.player.setting.turns[kind] }, () => one),
  );
  const start = nowMs();
  // another round begins if more than half of it fits
  const hasTime = (done: number) => (nowMs() - start) * (1 + 0.5 / done) < 1000 * seconds;
  const minRounds = sliceMs ? 1 : MIN_ROUNDS;
  const hasTwins = new Set(all.map(({ setting }) => setting.cluster)).size > 1;
  let last: Setting | undefined;
  const isFairAfter = (previous: Setting | undefined, { setting }: Player<R>) =>
    kind === 'write' || Boolean(sliceMs) || mayFollow(previous, setting, hasTwins);
  for (let round = 1; round <= minRounds || (slices.some(isServing) && hasTime(round - 1)); round++)
    for (const waiting = shuffled(slices, random); waiting.length > 0; ) {
      const index = waiting.findIndex(({ player }) => isFairAfter(last, player));
      const [one] = waiting.splice(Math.max(index, 0), 1);
      if (!one || !isServing(one)) continue;
      if (index < 0) {
        // a slice that does not count comes between
        const between = shuffled(players.filter(isServing), random).find(({ player }) =>
          isFairAfter(player.setting, one.player),
        );
        await between?.player.play(kind, MIN_SLICE_MS[kind]);
      }
      one.turns.push({ kind, round, ms: one.ms, report: await one.player.play(kind, one.ms) });
      last = one.player.setting;
    }
  return new Map(players.map(({ player, turns }) => [player, turns]));
}

/**
 * Reads are a few per cent faster right after a slice on their own cluster, and slower after CPU hogs. That would favour the cluster with the
 * most settings, and look like the effect of a fault on a follower. So no setting that is compared so finely follows either.
 */
function mayFollow(previous: Setting | undefined, next: Setting, hasTwins: boolean): boolean {
  if (!previous || next.workers !== FAULT_WORKERS || hasHogs(next)) return true;
  return !hasHogs(previous) && !(hasTwins && previous.cluster === next.cluster);
}

const hasHogs = ({ fault }: Setting) => fault?.kind === 'cpu-contention';

function isServing({ turns }: { turns: readonly Turn[] }): boolean {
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
