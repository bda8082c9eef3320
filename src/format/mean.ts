// How tables write a mean and its margin of error.

import type { Estimate } from '../results/core/interval.js';
import { decimalsForDigits, decimalsForMargin, withDecimals } from './ratio.js';

type MeanWithInterval = Pick<Estimate, 'value' | 'high'>;

/** Returns `0.580 ± 0.023`. */
export function plusMinus(estimate: MeanWithInterval): string {
  const { mean, margin } = formatMeanParts(estimate);
  return margin ? `${mean} ± ${margin}` : mean;
}

/** The mean has three digits, or more if the margin is smaller than the last of them. A single trial has no margin. */
export function formatMeanParts({ value, high }: MeanWithInterval): { mean: string; margin?: string } {
  const margin = (high ?? value) - value;
  const decimals = value === 0 ? 0 : Math.max(decimalsForDigits(value, 3), decimalsForMargin(value, margin));
  const mean = withDecimals(Math.round(value * 10 ** decimals) / 10 ** decimals, decimals);
  if (high === null) return { mean };
  return { mean, margin: withDecimals(decimals < 0 ? Number(margin.toPrecision(2)) : margin, decimals) };
}
