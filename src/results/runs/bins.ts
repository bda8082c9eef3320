import { groupBy } from '../../common/group.js';

/** The requests that ended in a span of time. Time that no bin covers was not measured. */
export interface Bin {
  fromS: number;
  toS: number;
  ok: number;
  failed: number;
  /** The longest latency of a successful request, or the highest value of a series' statistic. Null if there is none. */
  maxMs: number | null;
}

/** Allows for floating-point error at the edges of bins. */
export const EPSILON_S = 1e-6;
/** Throughput has dropped if it is below this fraction of its usual value. */
const DROP_FRACTION = 0.25;
/** A gap of this fraction of a step is too narrow to see, but thousands of them would leave nothing to merge. */
const MAX_BRIDGED_FRACTION = 0.25;

/** Indexes as for `slice`. */
type Stretch = Record<'start' | 'end', number>;
const NO_STRETCH: Stretch = { start: 0, end: 0 };

/** Merges bins to a width of about `stepS`. A drop in throughput keeps a bin of its own, so a short outage in a long run stays visible. */
export function downsample(bins: readonly Bin[], stepS: number): Bin[] {
  const steps = [...groupBy(bins, stepNumbers(bins, stepS)).values()].map((members) => {
    const rates = members.map(throughputOf);
    return { members, lowest: quantileOf(rates, 0), highest: quantileOf(rates, 1) };
  });
  // a low point that most steps have is noise
  const lows = steps.map(({ lowest }) => lowest);
  const usualLow = quantileOf(lows, 0.5);
  const drops = steps.flatMap(({ members, highest }) =>
    members.filter((bin) => throughputOf(bin) < DROP_FRACTION * Math.min(usualLow, highest)),
  );
  return mergeBins(bins, stepS, new Set(drops));
}

/** Merges the intervals of a series to a width of about `stepS`. In each step, the deepest drop and the worst burst of failures keep their values. */
export function thinIntervals(intervals: readonly Bin[], stepS: number): Bin[] {
  const bins = intervals.map((bin, i) => bridgeToNext(bin, intervals[i + 1], MAX_BRIDGED_FRACTION * stepS));
  const steps = [...groupBy(bins, stepNumbers(bins, stepS)).values()];
  return steps.flatMap((members) => {
    const extremes = [deepestDrop(members), worstFailures(members)];
    const edges = new Set(extremes.flatMap(({ start, end }) => [start, end]));
    const cuts = [...edges.add(0)].sort((a, b) => a - b);
    return cuts.flatMap((start, i) => mergeBins(members.slice(start, cuts[i + 1]), Infinity));
  });
}

/** Keeps the throughput, so that missing rows do not count as zeros. */
function bridgeToNext(bin: Bin, next: Bin | undefined, maxGapS: number): Bin {
  if (!next || areAdjacent(bin, next) || next.fromS - bin.toS > maxGapS) return bin;
  return { ...bin, toS: next.fromS, ok: throughputOf(bin) * (next.fromS - bin.fromS) };
}

function deepestDrop(bins: readonly Bin[]): Stretch {
  const rates = bins.map(throughputOf);
  const lowest = quantileOf(rates, 0);
  return lowest < quantileOf(rates, 1) / 2 ? longestStretchAt(rates, lowest) : NO_STRETCH;
}

function worstFailures(bins: readonly Bin[]): Stretch {
  const rates = bins.map(failureRateOf);
  const highest = quantileOf(rates, 1);
  return highest > 2 * quantileOf(rates, 0.5) ? longestStretchAt(rates, highest) : NO_STRETCH;
}

function longestStretchAt(values: readonly number[], level: number): Stretch {
  let longest = NO_STRETCH;
  let start = 0;
  for (const [i, value] of values.entries()) {
    if (value !== level) start = i + 1;
    else if (i + 1 - start > longest.end - longest.start) longest = { start, end: i + 1 };
  }
  return longest;
}

/** Merges adjacent bins of the same step. Those in `apart` only merge with each other. */
export function mergeBins(bins: readonly Bin[], stepS: number, apart: ReadonlySet<Bin> = new Set()): Bin[] {
  const stepOf = stepNumbers(bins, stepS);
  const belongTogether = (a: Bin, b: Bin) =>
    areAdjacent(a, b) && stepOf(a) === stepOf(b) && apart.has(a) === apart.has(b);
  const merged: Bin[] = [];
  for (const [i, bin] of bins.entries()) {
    const previous = bins[i - 1];
    const earlier = previous && belongTogether(previous, bin) ? merged.pop() : undefined;
    merged.push(earlier ? sumOfBins(earlier, bin) : bin);
  }
  return merged;
}

export const throughputOf = ({ ok, fromS, toS }: Bin): number => ok / (toS - fromS);

export const failureRateOf = ({ failed, fromS, toS }: Bin): number => failed / (toS - fromS);

export const areAdjacent = (earlier: Bin, later: Bin): boolean => later.fromS - earlier.toS < EPSILON_S;

/** The value of the nearest rank, or 0 if there is none. */
export function quantileOf(values: readonly number[], fraction: number): number {
  return Float64Array.from(values).sort()[Math.round(fraction * (values.length - 1))] ?? 0;
}

/** Less than half a step at either end joins its neighbour. */
function stepNumbers(bins: readonly Bin[], stepS: number): (bin: Bin) => number {
  const first = Math.round((bins[0]?.fromS ?? 0) / stepS);
  const last = Math.round((bins.at(-1)?.toS ?? 0) / stepS) - 1;
  return ({ fromS, toS }) =>
    Math.min(last, Math.max(first, Math.floor(((fromS + toS) / 2 + EPSILON_S) / stepS)));
}

export function sumOfBins(earlier: Bin, later: Bin): Bin {
  return {
    fromS: earlier.fromS,
    toS: later.toS,
    ok: earlier.ok + later.ok,
    failed: earlier.failed + later.failed,
    maxMs: earlier.maxMs === null ? later.maxMs : Math.max(earlier.maxMs, later.maxMs ?? 0),
  };
}

export function usualWidthS(bins: readonly Bin[]): number {
  const widthsS = bins.map(({ fromS, toS }) => toS - fromS);
  return Number(quantileOf(widthsS, 0.5).toPrecision(6));
}
