import { createRandom } from '../../../common/random.js';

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
  readonly durationS: number;
  readonly faultS: number;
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
] as const;

/** High rates are rare, because they take long. */
const RATES = [5, 5, 10, 10, 20, 20, 20, 50, 50, 50, 50, 100, 100, 200];
/** Where fewer requests are hit a second, the requests hardly tell the length of an outage. */
const MIN_HITS_PER_S = 2.4;
/** A background must show this often before the fault, in reads and in writes. Otherwise nobody can tell it from the fault's work. */
const MIN_SEEN_BEFORE = 10;

/** Returns the same truth for the same seed. */
export function truthOf(seed: number): Truth {
  const random = createRandom(Math.imul(seed, 0x9e3779b1) >>> 0);
  const between = (low: number, high: number) => low + (high - low) * random();
  const oneOf = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)]!;
  const perS = seed % 200 === 100 ? 5000 : seed % 50 === 25 ? 1000 : oneOf(RATES);
  // every second run has a defect, and they take turns
  const defect = seed % 2 === 0 ? undefined : DEFECTS[((seed - 1) / 2) % DEFECTS.length];
  const isLate = defect === 'late and lost' || defect === 'late and kept';
  const workers = !isLate && random() < 0.3 ? oneOf([1, 4, 8, 16].filter((n) => n <= perS / 2)) : undefined;
  const faultS = defect === 'no time before' ? 0 : between(3, 10);
  const hits = isLate ? 'write' : oneOf(['both', 'both', 'write', 'read'] as const);
  const hitsPerS = perS * (hits === 'both' ? 1 : 0.5);
  const wanted = oneOf([0, 0, 0.01, 0.03]);
  const background = (wanted * perS * (faultS - 2)) / 2 >= MIN_SEEN_BEFORE ? wanted : 0;
  const shares = [1, 1, 1, 1 / 2, 1 / 3, 1 / 6].filter(
    (one) => one * hitsPerS >= MIN_HITS_PER_S && one >= 10 * background,
  );
  const share = isLate ? 1 : oneOf(shares);
  const queues = defect !== 'never back' && random() < 0.4;
  const hasBursts = !queues && share === 1 && hitsPerS >= 2 * MIN_HITS_PER_S && random() < 0.25;

  // those who wait for less than 1 s are served in time
  const length = () => (random() < 0.65 ? between(queues || isLate ? 2 : 0.5, 4) : between(8, 14));
  const first = { fromS: faultS, toS: faultS + length() };
  const againS = first.toS + between(6, 8);
  const hasOutage = isLate || defect === 'never back' || random() < 0.9;
  const outages = hasOutage
    ? [first, ...(random() < 0.2 ? [{ fromS: againS, toS: againS + between(2, 3) }] : [])]
    : [];
  const durationS = Math.ceil((outages.at(-1)?.toS ?? faultS) + between(9, 12));
  if (defect === 'never back') outages.splice(0, 2, { fromS: faultS, toS: durationS });
  const rest = { hasBursts, queues, hits, share, background, defect, writes: oneOf([1, 2, 3]) } as const;
  if (defect === 'fails at the very end')
    return {
      seed,
      perS: Math.max(perS, 20),
      workers,
      durationS,
      faultS,
      ...rest,
      hasBursts: false,
      queues: false,
      share: 1,
      outages: [{ fromS: durationS - 2, toS: durationS }],
    };
  return { seed, perS, workers, durationS, faultS, outages, ...rest };
}

export const lengthOf = ({ outages }: Truth): number =>
  outages.reduce((sum, { fromS, toS }) => sum + toS - fromS, 0);

/** The share of the reads, or of the writes, that were hit during the outages. */
export const depthOf = ({ hits, share, hasBursts }: Truth, kind: 'read' | 'write'): number =>
  hits === 'both' || hits === kind ? share * (hasBursts ? 0.5 : 1) : 0;

/** The mean time between two requests that are hit. Requests cannot show the edges of an outage more finely. */
export const grainOf = (truth: Truth): number =>
  2 / (truth.perS * (depthOf(truth, 'read') + depthOf(truth, 'write')));

/** The error that docs/method.md states for the length. */
export function statedErrorS(truth: Truth): number {
  const edges =
    0.1 / truth.share + (truth.hasBursts ? 0.25 : 0) + 12 * grainOf(truth) + (truth.background > 0 ? 3 : 0);
  return Math.max(1, truth.outages.length) * edges;
}
