// The ratio of two means, with its confidence interval by the delta method.
// docs/reference/statistics.md has the formulas.

import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { type Estimate, meanOf, moments } from '../core/interval.js';

export interface BlockValue {
  block: string;
  value: number;
}

/** `trials` counts the values of the numerator that were used. */
export interface RatioEstimate extends Estimate {
  /** NaN if a side has a single trial. */
  standardError: number;
  degreesOfFreedom: number;
  paired: boolean;
}

/**
 * Divides within the blocks that both sides have, so that the changing speed of the machine cancels out.
 * Without enough common blocks, it uses all values.
 */
export function ratioOfMeans(own: readonly BlockValue[], baseline: readonly BlockValue[]): RatioEstimate {
  const blocks = pairedBlocks(own, baseline);
  if (blocks.length === 0) return quotient(uncertainMean(valuesOf(own)), uncertainMean(valuesOf(baseline)));
  const common = new Set(blocks);
  const trials = own.filter(({ block }) => common.has(block)).length;
  return { ...pairedRatio(blockMeans(own, blocks), blockMeans(baseline, blocks)), trials };
}

/** The mean by which `ratioOfMeans` divides. */
export function divisorOf(own: readonly BlockValue[], baseline: readonly BlockValue[]): number {
  const blocks = pairedBlocks(own, baseline);
  return meanOf(blocks.length > 0 ? blockMeans(baseline, blocks) : valuesOf(baseline));
}

/** The common blocks. Empty if they give no confidence interval, or leave out most trials of `own`. */
export function pairedBlocks(own: readonly BlockValue[], baseline: readonly BlockValue[]): string[] {
  const baselineBlocks = new Set(baseline.map(({ block }) => block));
  const matched = own.filter(({ block }) => baselineBlocks.has(block));
  const blocks = [...new Set(matched.map(({ block }) => block))];
  return blocks.length >= 2 && 2 * matched.length >= own.length ? blocks : [];
}

/** The values at the same position belong together. */
export function pairedRatio(own: readonly number[], baseline: readonly number[]): RatioEstimate {
  const value = meanOf(own) / meanOf(baseline);
  const residuals = own.map((numerator, i) => numerator - value * (baseline[i] ?? Number.NaN));
  const { variance } = moments(residuals);
  const standardError = Math.sqrt(variance / own.length) / meanOf(baseline);
  return withInterval({
    value,
    standardError,
    degreesOfFreedom: own.length - 1,
    trials: own.length,
    paired: true,
  });
}

type Uncertain = Pick<RatioEstimate, 'value' | 'standardError' | 'degreesOfFreedom' | 'trials'>;

function uncertainMean(values: readonly number[]): Uncertain {
  const { mean, variance } = moments(values);
  const trials = values.length;
  return { value: mean, standardError: Math.sqrt(variance / trials), degreesOfFreedom: trials - 1, trials };
}

/** Divides two independent estimates. The degrees of freedom are Welch's. */
export function quotient(numerator: Uncertain, denominator: Uncertain): RatioEstimate {
  const value = numerator.value / denominator.value;
  const scaled = { ...denominator, standardError: value * denominator.standardError };
  const { standardError, degreesOfFreedom } = combineErrors(numerator, scaled);
  return withInterval({
    value,
    standardError: standardError / denominator.value,
    degreesOfFreedom,
    trials: numerator.trials,
    paired: false,
  });
}

/** Subtracts two independent estimates, with Welch's confidence interval. */
export function difference(minuend: Uncertain, subtrahend: Uncertain): Estimate {
  const value = minuend.value - subtrahend.value;
  const { trials } = minuend;
  const margin = halfWidth({ value, trials, ...combineErrors(minuend, subtrahend) });
  if (margin === null) return { value, trials, low: null, high: null };
  return { value, trials, low: value - margin, high: value + margin };
}

type StandardError = Pick<Uncertain, 'standardError' | 'degreesOfFreedom'>;

function combineErrors(first: StandardError, second: StandardError): StandardError {
  const variance = first.standardError ** 2 + second.standardError ** 2;
  const weights =
    first.standardError ** 4 / first.degreesOfFreedom + second.standardError ** 4 / second.degreesOfFreedom;
  return {
    standardError: Math.sqrt(variance),
    degreesOfFreedom: weights > 0 ? variance ** 2 / weights : first.degreesOfFreedom,
  };
}

/** Half the width of the confidence interval. Null if a side has a single trial. */
export function halfWidth({ standardError, degreesOfFreedom }: Uncertain, confidence = 0.95): number | null {
  if (Number.isNaN(standardError)) return null;
  if (standardError === 0) return 0;
  return jstat.studentt.inv((1 + confidence) / 2, degreesOfFreedom) * standardError;
}

function withInterval(ratio: Omit<RatioEstimate, 'low' | 'high'>): RatioEstimate {
  const margin = halfWidth(ratio);
  if (margin === null) return { ...ratio, low: null, high: null };
  return { ...ratio, low: Math.max(0, ratio.value - margin), high: ratio.value + margin };
}

/**
 * Computes the confidence interval on a logarithmic scale. It then agrees with `pValue`, and the interval of
 * A / B is the inverse of that of B / A.
 */
export function withLogInterval(ratio: RatioEstimate): RatioEstimate {
  if (ratio.high === null || ratio.value === 0) return ratio;
  const factor = Math.exp((ratio.high - ratio.value) / ratio.value);
  return { ...ratio, low: ratio.value / factor, high: ratio.value * factor };
}

/**
 * A two-sided t-test of whether the ratio equals `expected`, on a logarithmic scale. Null if a side has a
 * single trial.
 */
export function pValue(
  { value, standardError, degreesOfFreedom }: Uncertain,
  expected: number,
): number | null {
  if (Number.isNaN(standardError)) return null;
  if (standardError === 0) return value === expected ? 1 : 0;
  const t = Math.log(value / expected) / (standardError / value);
  return 2 * jstat.studentt.cdf(-Math.abs(t), degreesOfFreedom);
}

/** A two-sided t-test of whether the ratio is 1. It is below 0.05 exactly if the ratio's own interval excludes 1. */
export function pValueOfInterval({ value, standardError, degreesOfFreedom }: Uncertain): number | null {
  if (Number.isNaN(standardError)) return null;
  if (standardError === 0) return value === 1 ? 1 : 0;
  return 2 * jstat.studentt.cdf(-Math.abs(value - 1) / standardError, degreesOfFreedom);
}

export function blockMeans(values: readonly BlockValue[], blocks: readonly string[]): number[] {
  const byBlock = groupBy(values, ({ block }) => block);
  return blocks.map((block) => meanOf(valuesOf(byBlock.get(block) ?? [])));
}

function valuesOf(blockValues: readonly BlockValue[]): number[] {
  return blockValues.map(({ value }) => value);
}
