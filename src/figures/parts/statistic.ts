// Which statistic of the table `performance` a plot shows, and what it is called.

import { LATENCY_LABELS } from '../../answers/words.js';
import { capitalize } from '../../common/capitalize.js';
import type { Estimate } from '../../results/core/interval.js';
import { isOwnLoad, repeats2022 } from '../../results/core/setting.js';
import { countUnbounded, type Mean } from '../../results/performance/means.js';
import { LATENCY_STATISTICS, type LatencyStatistic } from '../../results/performance/table.js';

export const THROUGHPUT = 'throughput_per_s';

export type Measure = 'throughput' | 'latency';
export type Statistic = typeof THROUGHPUT | LatencyStatistic;

/** The statistics of a measure, the preferred one first. The 99th percentile says most, but 2022 and most other studies tell the mean. */
export function statisticsFor(measure: Measure, means: readonly Mean[]): readonly Statistic[] {
  if (measure === 'throughput') return [THROUGHPUT];
  const prefersMean = means.some((one) => repeats2022(one) || isOwnLoad(one));
  return prefersMean ? LATENCY_STATISTICS : ['p99_ms', 'mean_ms', 'p50_ms'];
}

/** Whether a percentile falls on failed requests in some trial. The mean of the other trials would then flatter the setting. */
export const isUnbounded = (one: Mean, statistic: Statistic): boolean => countUnbounded(one, statistic) > 0;

export function drawnMean(one: Mean, statistic: Statistic): Estimate | null {
  return isUnbounded(one, statistic) ? null : one.means[statistic];
}

export function drawnShare(one: Mean, statistic: Statistic): Estimate | null {
  const hasBoth = one.baseline && drawnMean(one.baseline, statistic) && drawnMean(one, statistic);
  return hasBoth ? one.shares[statistic] : null;
}

/** How many requests failed if a percentile is unbounded. */
export const failedWords = (statistic: Statistic): string =>
  statistic === 'p50_ms' ? 'over half' : 'over 1 %';

export function statisticWords(statistic: Statistic): string {
  if (statistic === THROUGHPUT) return 'throughput';
  return statistic === 'p99_ms' ? '99th-percentile latency' : LATENCY_LABELS[statistic];
}

export function axisTitle(statistic: Statistic, kind: string): string {
  return capitalize(statistic === THROUGHPUT ? `${kind}s/s` : `${LATENCY_LABELS[statistic]} (ms)`);
}
