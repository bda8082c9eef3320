// In a plain t-test, an extreme trial inflates the variance, so a side can pass by getting worse. Here it cannot.
// docs/reference/statistics.md has the argument.

import jstat from 'jstat';
import { moments } from '../../results/core/interval.js';

/** Trying every cap doubles the false alarms, and this test gets only half of the 5% that a comparison may have. */
const CAP_PENALTY = 4;
/** With two trials, the cap is nearly always the suspect's better one. */
const TWO_TRIAL_PENALTY = 1.5;
/** Two trials a side say little about the noise, but noise hardly ever puts both of one side this far beyond both of the other. */
const WIDE_GAP = Math.log(1.75);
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
  const hasWideGap = Math.min(...suspect) - Math.max(...reference) > WIDE_GAP;
  const { penalty, degreesOfFreedom } = allowanceFor(trials, isPaired, hasWideGap);
  return Math.min(1, penalty * jstat.studentt.cdf(-t, degreesOfFreedom));
}

function allowanceFor(trials: number, isPaired: boolean, hasWideGap: boolean) {
  if (trials === 2 && !isPaired) return { penalty: TWO_TRIAL_PENALTY, degreesOfFreedom: hasWideGap ? 2 : 1 };
  // choosing the cap costs two samples a degree of freedom
  return { penalty: CAP_PENALTY, degreesOfFreedom: isPaired ? trials - 1 : 2 * trials - 3 };
}

/** The difference that just reaches the significance level `level`. `halfWidth` is that of its 95% confidence interval. */
export function detectableDifference(
  halfWidth: number,
  trials: number,
  isPaired: boolean,
  level: number,
): number {
  const standardError = halfWidth / jstat.studentt.inv(0.975, isPaired ? trials - 1 : 2 * trials - 2);
  const needed = (hasWideGap: boolean): number => {
    const { penalty, degreesOfFreedom } = allowanceFor(trials, isPaired && trials > 2, hasWideGap);
    return standardError * jstat.studentt.inv(1 - level / penalty, degreesOfFreedom);
  };
  return Math.min(needed(false), Math.max(WIDE_GAP, needed(true)));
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
