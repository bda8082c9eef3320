import { createRandom } from '../../../src/common/random.js';

/** A time in which requests are hit. */
export interface Outage {
  readonly fromS: number;
  readonly toS: number;
}

/** What really happened in a made-up run. */
export interface Truth {
  readonly seed: number;
  readonly perS: number;
  /** The workers of a closed loop. An open loop has none, and its requests are due at random. */
  readonly workers: number | undefined;
  /** Whether half of the workers only write, and the others only read. */
  readonly hasWriters: boolean;
  readonly latencyS: number;
  /** Where the time of the fault ends. */
  readonly durationS: number;
  readonly faultS: number;
  /** For how long the load goes on after `durationS`, while the node returns. 0 if it does not. */
  readonly returnS: number;
  /** Trouble that was over before the fault. */
  readonly earlier: 'a blip' | 'failing writes' | undefined;
  /** When all requests are held for `HICCUP_S`, long after the outage. */
  readonly hiccupS: number | undefined;
  readonly outages: readonly Outage[];
  /** Whether an outage comes in bursts, which fill half of each half second. */
  readonly hasBursts: boolean;
  /** Whether a request that is hit waits for the end of the outage. Otherwise it is refused. */
  readonly queues: boolean;
  readonly hits: 'read' | 'write' | 'both';
  /** The share of those requests that are hit. */
  readonly share: number;
  /** The share of all requests that fail whether there is an outage or not. */
  readonly background: number;
  readonly defect: (typeof DEFECTS)[number] | undefined;
  /** How many writes a defect of writes concerns. */
  readonly writes: number;
}

export const DEFECTS = [
  'never back',
  'fails at the very end',
  'sick before',
  'never worked',
  'no time before',
  'fault missed',
  'incomplete',
  'lost',
  'damaged',
  'late and lost',
  'late and kept',
  'unreadable',
  'not read back',
  'a shard stays dead',
  'the return stops service',
] as const;

export const HICCUP_S = 1.3;
export const SHARDS = 30;
/** So long is the outage of a return that stops service. */
export const STOP_S = 9;

/** High rates are rare, because they take long. */
const RATES = [5, 5, 10, 10, 20, 20, 20, 50, 50, 50, 50, 100, 100, 200];
/** The rate of `failover`, its time before the fault, its times after it, and the least time of a return. */
const DEFAULTS = { perS: 50, faultS: 10, afterS: [18, 35, 38, 58], returnS: 11 };

/**
 * Returns the same truth for the same seed.
 * @param hasDefaults whether the run has the load and the lengths of `failover`. Otherwise they vary, down to a few requests
 */
export function truthOf(seed: number, hasDefaults: boolean): Truth {
  const random = createRandom(Math.imul(seed, hasDefaults ? 0x85ebca6b : 0x9e3779b1) >>> 0);
  const between = (low: number, high: number) => low + (high - low) * random();
  const oneOf = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!;
  const anyRate = seed % 200 === 100 ? 5000 : seed % 50 === 25 ? 1000 : oneOf(RATES);
  const perS = hasDefaults ? DEFAULTS.perS : anyRate;
  // every second run has a defect, and they take turns
  const defect = seed % 2 === 0 ? undefined : DEFECTS[((seed - 1) / 2) % DEFECTS.length];
  const isLate = defect === 'late and lost' || defect === 'late and kept';
  const isClosed = !hasDefaults && !isLate && random() < 0.3;
  const workers = isClosed ? oneOf([1, 4, 8, 16].filter((n) => n <= perS / 2)) : undefined;
  const faultS = defect === 'no time before' ? 0 : hasDefaults ? DEFAULTS.faultS : between(3, 10);
  const hits = isLate ? 'write' : oneOf(['both', 'both', 'write', 'read'] as const);
  const share = isLate ? 1 : oneOf([1, 1, 1, 1 / 2, 1 / 3, 1 / 6]);
  const queues = defect !== 'never back' && random() < 0.4;

  // those who wait for less than 1 s are served in time
  const length = () => (random() < 0.65 ? between(queues || isLate ? 2 : 0.5, 4) : between(8, 12));
  const first = { fromS: faultS, toS: faultS + length() };
  const againS = first.toS + between(6, 8);
  const plannedS = faultS + oneOf(DEFAULTS.afterS);
  const relapses = random() < 0.2 && (!hasDefaults || againS + 12 < plannedS);
  const hasOutage = isLate || random() < 0.9;
  const outages = hasOutage
    ? [first, ...(relapses ? [{ fromS: againS, toS: againS + between(2, 3) }] : [])]
    : [];
  const overS = outages.at(-1)?.toS ?? faultS;
  const wantsHiccup = !defect && random() < 0.2;
  const durationS = hasDefaults ? plannedS : Math.ceil(overS + between(9, 12) + (wantsHiccup ? 10 : 0));
  const stopsService = defect === 'the return stops service';
  const truth: Truth = {
    ...{ seed, perS, workers, durationS, faultS, outages, queues, hits, share, defect },
    hasWriters: (workers ?? 0) > 1 && random() < 0.5,
    latencyS: !workers && random() < 0.1 ? 0.45 : 0.002,
    returnS: stopsService ? 20 : hasDefaults ? DEFAULTS.returnS : 0,
    earlier: faultS > 8 && random() < 0.2 ? oneOf(['a blip', 'failing writes'] as const) : undefined,
    hiccupS: wantsHiccup && durationS - overS > 16 ? durationS - between(HICCUP_S, 5) : undefined,
    hasBursts: !queues && share === 1 && random() < 0.25,
    background: oneOf([0, 0, 0, 0.003, 0.01, 0.03]),
    writes: oneOf([1, 2, 3]),
  };
  if (defect === 'never back') return { ...truth, outages: [{ fromS: faultS, toS: durationS }] };
  if (defect !== 'fails at the very end') return truth;
  const atTheEnd = [{ fromS: durationS - 2, toS: durationS }];
  return { ...truth, hasBursts: false, queues: false, share: 1, outages: atTheEnd };
}

export const lengthOf = ({ outages, hiccupS }: Truth): number =>
  outages.reduce((sum, { fromS, toS }) => sum + toS - fromS, hiccupS ? HICCUP_S : 0);

/** The share of the reads, or of the writes, that were hit during the outages. */
export const depthOf = ({ hits, share, hasBursts }: Truth, kind: 'read' | 'write'): number =>
  hits === 'both' || hits === kind ? share * (hasBursts ? 0.5 : 1) : 0;

/** The mean time between two requests that are hit. Requests cannot show the edges of an outage more finely. */
export const grainOf = (truth: Truth): number =>
  2 / (truth.perS * (depthOf(truth, 'read') + depthOf(truth, 'write')));

/** The error that docs/reference/disruption.md states for the length. */
export function statedErrorS(truth: Truth): number {
  const edges =
    0.1 / truth.share + (truth.hasBursts ? 0.25 : 0) + 12 * grainOf(truth) + (truth.background > 0 ? 3 : 0);
  return (Math.max(1, truth.outages.length) + (truth.hiccupS ? 1 : 0)) * (edges + truth.latencyS);
}
