// Numbers for a sentence in a notebook, rounded as in the figures.

import { UserError } from '../common/errors.js';
import { meanEstimate } from '../results/core/interval.js';
import type { PerformanceSummaryRow } from '../results/performance/summary-table.js';
import { number } from './phrases.js';
import { formatRatio, ratioUnitOf } from './ratio.js';

type MeanRow = Pick<PerformanceSummaryRow, 'mean' | 'ci_low' | 'ci_high'>;
type RatioRow = Pick<PerformanceSummaryRow, 'ratio' | 'ratio_ci_low' | 'ratio_ci_high'> & { metric: string };

/** Formats the ratio in a row of `performance_summary`, with its 95% confidence interval: `5.5% (5.2 to 5.8)`. */
export function ratioText(row: RatioRow | undefined): string {
  if (row?.ratio == null || !row.metric) throw missing('ratioText', 'ratio and metric');
  const ratio = { value: row.ratio, low: row.ratio_ci_low, high: row.ratio_ci_high };
  return formatRatio(ratio, ratioUnitOf(row.metric));
}

/**
 * Formats a mean with its 95% confidence interval: `7.08 s (5.13 to 9.03)`.
 * @param source a row of `performance_summary`, or the value of each trial
 */
export function meanText(source: MeanRow | number[] | undefined, unit = ''): string {
  const row = Array.isArray(source) ? meanOfTrials(source) : source;
  if (row?.mean == null) throw missing('meanText', 'mean');
  const mean = `${number(row.mean)} ${unit}`.trim();
  if (row.ci_low == null || row.ci_high == null) return mean;
  return `${mean} (${number(row.ci_low)} to ${number(row.ci_high)})`;
}

function meanOfTrials(values: readonly number[]): MeanRow {
  if (values.length === 0 || !values.every((trial) => Number.isFinite(trial) && trial >= 0))
    throw new UserError(
      'meanText: expected a number of at least 0 for each trial. Leave out those without a value',
    );
  const { value, low, high } = meanEstimate(values);
  return { mean: value, ci_low: low, ci_high: high };
}

function missing(name: string, columns: string): UserError {
  return new UserError(
    `${name}: expected a row of performance_summary with its ${columns}. Check that the query finds one`,
  );
}
