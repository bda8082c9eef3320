// Which statistic of the table `performance` a plot shows, and what it is called.

import { LATENCY_LABELS } from '../../answers/words.js';
import { capitalize } from '../../common/capitalize.js';
import { isOwnLoad, repeats2022 } from '../../results/core/setting.js';
import { countUnbounded, type Mean } from '../../results/performance/means.js';
import { LATENCY_STATISTICS, type LatencyStatistic } from '../../results/performance/table.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { CHOICE_VALUES, type Choices, UnmetChoice } from './choices.js';

export const THROUGHPUT = 'throughput_per_s';

export type Measure = 'throughput' | 'latency';
export type Statistic = typeof THROUGHPUT | LatencyStatistic;

/** The statistics of a measure, the preferred one first. The 99th percentile says most, but 2022 and most other studies tell the mean. */
export function statisticsFor(
  measure: Measure,
  means: readonly Mean[],
  { statistic }: Choices = {},
): readonly Statistic[] {
  if (measure === 'throughput') return [THROUGHPUT];
  if (statistic) return [`${statistic}_ms`];
  const prefersMean = means.some(
    (one) => repeats2022(one) || isOwnLoad(one) || one.workload === SLICED_WORKLOAD,
  );
  return prefersMean ? LATENCY_STATISTICS : ['p99_ms', 'mean_ms', 'p50_ms'];
}

/** Whether a percentile falls on failed requests in some trial. The mean of the other trials would then flatter the setting. */
export const isUnbounded = (one: Mean, statistic: Statistic): boolean => countUnbounded(one, statistic) > 0;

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

/** @throws UnmetChoice if none of `all` has the chosen kind of request, or the chosen statistic */
export function requireMeasured(all: readonly Mean[], { kind, statistic }: Choices): void {
  const ofKind = all.filter((one) => !kind || one.kind === kind);
  if (kind && ofKind.length === 0) {
    const kinds = [...new Set(all.map((one) => one.kind))];
    const hint = kind === 'write' ? '. Of the shipped datasets, data/faults has writes' : '';
    throw new UnmetChoice(
      `the data of this figure has no kind ${kind}. There are: ${kinds.join(', ')}${hint}`,
    );
  }
  const known = CHOICE_VALUES.statistic.filter((name) => ofKind.some((one) => one.means[`${name}_ms`]));
  if (statistic && !known.includes(statistic))
    throw new UnmetChoice(
      `the data of this figure has no statistic ${statistic}. There are: ${known.join(', ') || 'none of latency'}`,
    );
}
