// Compares the effects of faults with each other, and with that of the control.

import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import { sumOf } from '../core/interval.js';
import type { MeasuredRow } from './measured.js';
import { hasOutage } from './notes.js';
import { type ConfigurationSummary, countUnbounded } from './summaries.js';
import type { Metric } from './table.js';

/** The reads and the writes under one level of a fault. */
type Level = readonly ConfigurationSummary[];

/** Slowdowns within this factor of each other are a tie. */
const TIE_FACTOR = 1.1;
/** Latency is noisy, so it takes this factor to make a second level worth showing. */
const CLEAR_FACTOR = 2;

/**
 * Returns the level with the largest mean slowdown in the first metric. The next metric breaks a tie, and then the
 * order of the levels. A second level follows if it is far worse in another metric, or if it fails the most requests.
 */
export function mostHarmfulLevels(levels: readonly Level[], metrics: readonly Metric[]): Level[] {
  let tied = levels;
  for (const metric of metrics) tied = tiedForWorst(tied, metric, TIE_FACTOR);
  const [worst] = tied;
  if (!worst) return [];
  const others = metrics
    .filter((metric) => !tiedForWorst(levels, metric, CLEAR_FACTOR).includes(worst))
    .flatMap((metric) => tiedForWorst(levels, metric, TIE_FACTOR).slice(0, 1));
  const failedIn = (level: Level) => Math.max(...level.map(failedFraction));
  const failing = [worst, ...levels].filter(failsRequests).sort((a, b) => failedIn(b) - failedIn(a));
  return [...new Set([worst, ...others, ...failing.slice(0, 1)])];
}

function failsRequests(level: Level): boolean {
  return level.some((summary) => failedFraction(summary) > MAX_UNREPORTED_FAILURES);
}

function tiedForWorst(levels: readonly Level[], metric: Metric, factor: number): Level[] {
  const isRelative = levels.flat().some(({ ratios }) => ratios[metric]);
  const slowdowns = levels.map((level) => slowdownOf(level, metric, isRelative));
  const largest = Math.max(...slowdowns);
  const areAllGains = isRelative && slowdowns.every((slowdown) => slowdown > 0 && slowdown < 1);
  if (areAllGains) return [...levels];
  return levels.filter((_, i) => factor * (slowdowns[i] ?? 0) >= largest);
}

/** The largest slowdown among the summaries: 2 for half the throughput, or twice the latency. 0 if none has the metric. */
export function slowdownOf(summaries: Level, metric: Metric, isRelative = true): number {
  const slowdowns = summaries.flatMap((summary) => {
    if (countUnbounded(summary, metric) > 0) return Infinity;
    const estimate = (isRelative ? summary.ratios : summary.means)[metric];
    if (!estimate) return [];
    return metric === 'throughput_per_s' ? 1 / estimate.value : estimate.value;
  });
  return Math.max(0, ...slowdowns);
}

/** Whether the whole confidence interval of a ratio is further from 1 than the ratio of its control among `all`, in either direction. */
export function exceedsControl(
  mean: ConfigurationSummary,
  metric: Metric,
  all: readonly ConfigurationSummary[],
): boolean {
  const control = all.find(({ fault, baseline }) => fault === CONTROL_FAULT && baseline === mean.baseline);
  const controlRatio = control?.ratios[metric]?.value ?? 1;
  const noiseFactor = Math.max(controlRatio, 1 / controlRatio);
  const ratio = mean.ratios[metric];
  return (ratio?.low ?? 1) > noiseFactor || (ratio?.high ?? 1) < 1 / noiseFactor;
}

/** Whether the cost of a fault is reported as a ratio to its baseline. */
export function hasRatios(summary: ConfigurationSummary): boolean {
  return summary.baseline !== null && !hasOutage(summary);
}

/** Outputs report failed requests above this fraction. */
export const MAX_UNREPORTED_FAILURES = 0.01;

/** The fraction of the requests that failed, over the trials that counted both outcomes. */
export function failedFraction({ rows }: Pick<ConfigurationSummary, 'rows'>): number {
  const counted = rows.filter((row) => row.failed_per_s !== null && successRate(row) !== null);
  const failed = sumOf(counted.map((row) => row.failed_per_s ?? 0));
  const succeeded = sumOf(counted.map((row) => successRate(row) ?? 0));
  return failed > 0 ? failed / (failed + succeeded) : 0;
}

/** Throughput lacks the requests that waited for the end of a fault and then succeeded, so it only stands in for their count. */
export function successRate(row: MeasuredRow): number | null {
  return row.succeeded_per_s ?? row.throughput_per_s;
}
