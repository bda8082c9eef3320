import { unknownName } from '../common/errors.js';
import { percentileFraction, quantileBy } from './statistics.js';

const QUANTILES: Readonly<Record<string, number>> = { min: 0, median: 0.5, max: 1 };

/** Computes a statistic of the values from position `from` up to, but not including, `to`. Neither may decrease from call to call. */
type MovingStatistic = (from: number, to: number) => number;

export function movingStatistic(values: Float64Array, name: string): MovingStatistic {
  const fraction = Object.hasOwn(QUANTILES, name) ? QUANTILES[name] : percentileFraction(name);
  if (fraction !== undefined) return movingQuantile(values, fraction);
  const sum = movingSum(values, (value) => value);
  // the variance is computed from distances to a value in the window, because the squares of large values would lose digits
  const distances = movingSum(values, (value, originValue) => value - originValue);
  const squares = movingSum(values, (value, origin) => (value - origin) ** 2);
  const variance: MovingStatistic = (from, to) =>
    to - from < 2
      ? Number.NaN
      : Math.max(0, squares(from, to) - distances(from, to) ** 2 / (to - from)) / (to - from - 1);
  const formulas: Readonly<Record<string, MovingStatistic>> = {
    sum,
    mean: (from, to) => sum(from, to) / (to - from),
    var: variance,
    std: (from, to) => Math.sqrt(variance(from, to)),
  };
  if (Object.hasOwn(formulas, name)) return formulas[name]!;
  throw unknownName('statistic of a window', name, [
    'count',
    ...Object.keys({ ...formulas, ...QUANTILES }),
    'p99',
  ]);
}

/**
 * Sums a term for each value. It never subtracts a value that leaves the window, because 1e17 + 1 - 1e17 gives 0. Instead, it sums
 * outwards in both directions from `origin`, a position in the window, and starts again once the window has moved past that position.
 */
function movingSum(
  values: Float64Array,
  term: (value: number, originValue: number) => number,
): MovingStatistic {
  const leftSums = new Float64Array(values.length);
  let [origin, end, rightSum] = [-1, 0, 0];
  return (from, to) => {
    if (from === to) return 0;
    if (from > origin) {
      origin = to - 1;
      for (let i = origin - 1; i >= from; i--)
        leftSums[i] = leftSums[i + 1]! + term(values[i]!, values[origin]!);
      end = origin;
      rightSum = 0;
    }
    while (end < to) rightSum += term(values[end++]!, values[origin]!);
    return leftSums[from]! + rightSum;
  };
}

/** Counts the values of the window by rank in a Fenwick tree, which finds the n-th smallest value in logarithmic time. */
function movingQuantile(values: Float64Array, fraction: number): MovingStatistic {
  const order = [...values.keys()].sort((a, b) => values[a]! - values[b]!);
  const ranks = new Int32Array(values.length);
  for (const [rank, position] of order.entries()) ranks[position] = rank;
  const size = 2 ** Math.ceil(Math.log2(values.length + 1));
  const counts = new Int32Array(size + 1);
  const update = (position: number, sign: 1 | -1) => {
    for (let i = ranks[position]! + 1; i <= size; i += i & -i) counts[i]! += sign;
  };
  const nthSmallest = (nth: number) => {
    let [rank, remaining] = [0, nth];
    for (let step = size / 2; step >= 1; step /= 2) {
      if (counts[rank + step]! > remaining) continue;
      rank += step;
      remaining -= counts[rank]!;
    }
    return values[order[rank]!]!;
  };
  let [start, end] = [0, 0];
  return (from, to) => {
    while (end < to) update(end++, 1);
    while (start < from) update(start++, -1);
    return quantileBy(nthSmallest, to - from, fraction);
  };
}
