// A one-sided t-test whose variance comes from the reference alone, so that a side cannot pass by getting worse.
// docs/reference/statistics.md has the method and its error rates.

import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { meanOf, moments, sumOf } from '../../results/core/interval.js';
import type { BlockValue } from '../../results/performance/ratio.js';

/** How much the variance of all rows counts beside a row's own. */
const PRIOR_DEGREES_OF_FREEDOM = 6;
/** Two trials of a single row say almost nothing about the noise, so 20% stands in for the other rows. */
const LAST_RESORT = { variance: 0.2 ** 2, degrees: 2 };
/** A trial counts as at most this many standard deviations worse than the better half of its side. */
const OUTLIER_DEVIATIONS = 1.5;
/** More bad trials than this are no outliers, even if they are a minority. */
const MAX_OUTLIERS = 7;

/** One row's scores, of which more is worse. */
export interface Sample {
  /** Samples of one condition come from the same runs. */
  condition: string;
  /** If `isPaired`, these are the differences within blocks. */
  suspect: readonly number[];
  reference: readonly BlockValue[];
  isPaired: boolean;
  /** Even trials that agree are no more precise than this. */
  minVariance: number;
  /** The variance of the difference that the scores do not show. */
  addedVariance: number;
}

/** By how much the suspect is worse. */
export interface Contrast {
  difference: number;
  standardError: number;
  degreesOfFreedom: number;
}

export function pValueOf({ difference, standardError, degreesOfFreedom }: Contrast): number {
  return jstat.studentt.cdf(-difference / standardError, degreesOfFreedom);
}

/** Returns the contrast of each sample, with the variance of all (`moderated`) and with only its own (`plain`). */
export function contrastsOf(
  samples: readonly Sample[],
): Map<Sample, Record<'moderated' | 'plain', Contrast>> {
  const blockEffectOf = blockEffects(samples);
  const rows = samples.map((sample) => {
    const residuals = sample.reference.map(({ block, value }) => value - blockEffectOf(sample, block));
    return { sample, variance: moments(residuals).variance, degrees: residuals.length - 1 };
  });
  // a median resists a row with a stalled trial. The divisor is the median of a variance whose mean is 1
  const typical = jstat.median(rows.map(({ variance, degrees }) => variance / (1 - 2 / (9 * degrees)) ** 3));
  const allDegrees = sumOf(rows.map(({ degrees }) => degrees));
  return new Map(
    rows.map(({ sample, variance, degrees }) => {
      const priorDegrees = Math.min(PRIOR_DEGREES_OF_FREEDOM, allDegrees - degrees);
      const prior = allDegrees > 1 ? { variance: typical, degrees: priorDegrees } : LAST_RESORT;
      const degreesOfFreedom = prior.degrees + degrees;
      const pooled = (prior.degrees * prior.variance + degrees * variance) / degreesOfFreedom;
      const moderated = contrastOf(sample, pooled, degreesOfFreedom);
      return [sample, { moderated, plain: contrastOf(sample, variance, degrees) }];
    }),
  );
}

/** Weights the rows by their precision. Their errors add up, because all rows may drift together. */
export function combined(contrasts: readonly Contrast[]): Contrast {
  const weightedSum = (valueOfRow: (contrast: Contrast) => number) =>
    sumOf(contrasts.map((contrast) => valueOfRow(contrast) / contrast.standardError ** 2));
  const weights = weightedSum(() => 1);
  return {
    difference: weightedSum(({ difference }) => difference) / weights,
    standardError: weightedSum(({ standardError }) => standardError) / weights,
    degreesOfFreedom: Math.min(...contrasts.map(({ degreesOfFreedom }) => degreesOfFreedom)),
  };
}

/** Wilcoxon's signed-rank test, in its normal approximation. It serves where no other row shows the effect of blocks. */
export function signedRankPValue(differences: readonly number[]): number {
  const ranked = differences.toSorted((a, b) => Math.abs(a) - Math.abs(b));
  const signedSum = sumOf(ranked.map((difference, i) => (difference > 0 ? i + 1 : -i - 1)));
  const deviation = Math.sqrt(sumOf(ranked.map((_, i) => (i + 1) ** 2)));
  return jstat.normal.cdf(1 - signedSum, 0, deviation);
}

function contrastOf(sample: Sample, scatter: number, degreesOfFreedom: number): Contrast {
  const { suspect, reference, isPaired, minVariance, addedVariance } = sample;
  const variance = scatter + minVariance;
  const usualCount = Math.max(Math.floor(suspect.length / 2), suspect.length - MAX_OUTLIERS);
  const usual = suspect.toSorted((a, b) => a - b).slice(0, usualCount);
  const limit = Math.max(...usual) + OUTLIER_DEVIATIONS * Math.sqrt(variance);
  const mean = meanOf(suspect.map((score) => Math.min(score, limit)));
  return {
    difference: isPaired ? mean : mean - meanOf(valuesOf(reference)),
    standardError: Math.sqrt(variance * (1 / suspect.length + 1 / reference.length) + addedVariance),
    degreesOfFreedom,
  };
}

/** A block cancels out of paired samples. Its effect is how far the other conditions are from their means in it. */
function blockEffects(samples: readonly Sample[]): (sample: Sample, block: string) => number {
  const deviations = samples.flatMap(({ condition, reference }) => {
    const mean = meanOf(valuesOf(reference));
    return reference.map(({ block, value }) => ({ condition, block, value: value - mean }));
  });
  const byBlock = groupBy(deviations, ({ block }) => block);
  return ({ isPaired, condition }, block) => {
    const others = isPaired ? byBlock.get(block)?.filter((other) => other.condition !== condition) : [];
    return others?.length ? meanOf(valuesOf(others)) : 0;
  };
}

export const valuesOf = (scores: readonly BlockValue[]): number[] => scores.map(({ value }) => value);
