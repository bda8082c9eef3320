// In a plain t-test, an extreme trial inflates the variance, so a side can pass by getting worse. Here it cannot.
// docs/reference/statistics.md has the argument.

import jstat from 'jstat';
import { moments } from '../../results/core/interval.js';

/** Trying every cap doubles the false alarms, and this test gets only half of the 5% that a comparison may have. */
const CAP_PENALTY = 4;
/** No trial is more precise than 0.5%, even if all trials agree. */
const MIN_VARIANCE = 0.005 ** 2;

export interface TestOptions {
  /** The difference of the means must exceed this. */
  margin: number;
  /** Whether `suspect` has the differences within blocks. */
  isPaired?: boolean;
  /** The variance of that difference which the samples do not show. */
  addedVariance?: number;
}

interface Contrast {
  difference: number;
  variance: number;
}

/**
 * A one-sided t-test of whether `suspect` has larger values than `reference`, with both capped at the value that shows
 * the difference most clearly. Raising a value of `suspect` never raises the p-value.
 */
export function cappedPValue(
  suspect: readonly number[],
  reference: readonly number[],
  { margin, isPaired = false, addedVariance = 0 }: TestOptions,
): number {
  const trials = Math.min(suspect.length, reference.length);
  if (trials < 2) return 1;
  const contrastAt = (cap: number): Contrast => {
    const own = moments(suspect.map((value) => Math.min(value, cap)));
    const other = moments(reference.map((value) => Math.min(value, cap)));
    const variance = (own.variance + other.variance + MIN_VARIANCE) / trials + addedVariance;
    return { difference: own.mean - other.mean, variance };
  };
  const values = [...new Set([...suspect, ...reference])].sort((a, b) => a - b);
  const atValues = values.map(contrastAt);
  if (atValues.every(({ difference }) => difference <= margin)) return 1;

  const between = values.map((low, i) => contrastAt(bestCap(low, values[i + 1] ?? low, contrastAt)));
  const t = Math.max(
    ...[...atValues, ...between].map(({ difference, variance }) => difference / Math.sqrt(variance)),
  );
  // choosing the cap costs two samples a degree of freedom
  const degreesOfFreedom = isPaired ? trials - 1 : 2 * trials - 3;
  return Math.min(1, CAP_PENALTY * jstat.studentt.cdf(-t, degreesOfFreedom));
}

/** Between two neighbouring values, the difference is linear in the cap and its variance quadratic, so t has one extremum. */
function bestCap(low: number, high: number, contrastAt: (cap: number) => Contrast): number {
  const [start, middle, end] = [contrastAt(low), contrastAt((low + high) / 2), contrastAt(high)];
  const slope = end.difference - start.difference;
  const quadratic = 2 * (start.variance - 2 * middle.variance + end.variance);
  const linear = end.variance - start.variance - quadratic;
  const fraction =
    (start.difference * linear - 2 * slope * start.variance) /
    (slope * linear - 2 * start.difference * quadratic);
  return fraction > 0 && fraction < 1 ? low + fraction * (high - low) : low;
}
