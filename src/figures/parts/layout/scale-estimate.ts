import { round } from '../../../format/phrases.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import type { Statistic } from '../../../results/performance/table.js';
import type { Interval } from './ticks.js';

export function scaleEstimate({ value, low, high, singles }: Interval, factor = 1): Interval {
  const scale = (one: number | null) => round(one === null ? null : one * factor);
  const scaled = { value: round(value * factor), low: scale(low), high: scale(high) };
  return singles ? { ...scaled, singles: singles.map((single) => round(single * factor)) } : scaled;
}

/** A value without an error bar. */
export const exactly = (value: number) => ({ value, low: null, high: null });

/** A mean or a ratio with its confidence interval, or with its trials if the study is too short for one. */
export function drawnEstimate(
  summary: ConfigurationSummary,
  statistic: Statistic,
  isRatio = false,
): Interval | null {
  const estimate = (isRatio ? summary.ratios : summary.means)[statistic];
  if (!estimate || !summary.isImprecise) return estimate;
  const divisor = isRatio ? (summary.baselineMeans[statistic] ?? 1) : 1;
  const values = summary.rows.flatMap((row) => row[statistic] ?? []);
  return { ...exactly(estimate.value), singles: values.map((value) => value / divisor) };
}
