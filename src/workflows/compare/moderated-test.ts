// A one-sided t-test whose variance comes from the reference alone, so that a side cannot pass by getting worse.
// docs/reference/statistics.md has the method and its error rates.

import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { meanOf, moments, sumOf } from '../../results/core/interval.js';
import type { BlockValue } from '../../results/performance/ratio.js';
import { estimatePrior } from './prior-variance.js';

/** Rows share their trials' drift, so they can look more alike than they are. */
const MAX_PRIOR_DEGREES = 6;
/** Noise below 2% decides no verdict, but on a log scale such rows would be outliers, and weaken the prior. */
const NEGLIGIBLE_VARIANCE = 0.02 ** 2;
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
    const variance = moments(residuals).variance + sample.minVariance;
    return { sample, variance, degrees: residuals.length - 1 };
  });
  const estimate = estimatePrior(
    rows.map((row) => ({ ...row, variance: row.variance + NEGLIGIBLE_VARIANCE })),
  );
  const allDegrees = sumOf(rows.map(({ degrees }) => degrees));
  return new Map(
    rows.map(({ sample, variance, degrees }) => {
      const priorDegrees = Math.min(estimate.degrees, MAX_PRIOR_DEGREES, allDegrees - degrees);
      const prior = allDegrees > 1 ? { variance: estimate.variance, degrees: priorDegrees } : LAST_RESORT;
      const degreesOfFreedom = prior.degrees + degrees;
      const pooled = (prior.degrees * prior.variance + degrees * variance) / degreesOfFreedom;
      const moderated = contrastOf(sample, Math.max(pooled, sample.minVariance), degreesOfFreedom);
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

function contrastOf(sample: Sample, variance: number, degreesOfFreedom: number): Contrast {
  const { suspect, reference, isPaired, addedVariance } = sample;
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
