import jstat from 'jstat';
import { sumOf } from './interval.js';

export interface FailureCount {
  failed: number;
  runs: number;
}

/**
 * Fisher's exact test, one-sided: the chance that B has at least as many of the failures, if both sides fail equally often.
 * With several pairs it tests their sum, and each pair may have its own failure rate.
 */
export function fisherPValue(pairs: readonly (readonly [a: FailureCount, b: FailureCount])[]): number {
  const chances = pairs.map(([a, b]) => hypergeometric(a, b)).reduce(convolve, [1]);
  const observed = sumOf(pairs.map(([, b]) => b.failed));
  // 3 of 3 against 0 of 3 is exactly 5%, which a floating-point error must not move
  return Number(sumOf(chances.slice(observed)).toPrecision(8));
}

/** The chance of each number of failures in B, given their total. */
function hypergeometric(a: FailureCount, b: FailureCount): number[] {
  const total = a.failed + b.failed;
  return Array.from({ length: Math.min(total, b.runs) + 1 }, (_, inB) => {
    if (total - inB > a.runs) return 0;
    const logWays = jstat.combinationln(b.runs, inB) + jstat.combinationln(a.runs, total - inB);
    return Math.exp(logWays - jstat.combinationln(a.runs + b.runs, total));
  });
}

function convolve(first: readonly number[], second: readonly number[]): number[] {
  return Array.from({ length: first.length + second.length - 1 }, (_, sum) =>
    sumOf(second.map((chance, count) => chance * (first[sum - count] ?? 0))),
  );
}
