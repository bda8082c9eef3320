// Compares the effects of faults with each other, and with that of the control.

import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import type { ConfigurationSummary } from './summaries.js';
import type { Metric } from './table.js';

/** The reads and the writes under one level of a fault. */
type Level = readonly ConfigurationSummary[];

/** Slowdowns within this factor of each other are a tie. */
const TIE_FACTOR = 1.1;
/** A larger difference counts even if the confidence intervals overlap, as they do when only some trials suffer. */
const MAX_NOISE_FACTOR = 3;

/** Half the throughput, or twice the latency, is a slowdown of 2. */
type Slowdown = Record<'value' | 'low' | 'high', number>;

/** Returns the level with the largest slowdown in any of the metrics. Without a clear difference, the earlier one wins. */
export function mostHarmfulLevel(levels: readonly Level[], metrics: readonly Metric[]): Level {
  let worst = levels[0] ?? [];
  for (const level of levels.slice(1)) if (isClearlyWorse(level, worst, metrics)) worst = level;
  return worst;
}

/** Only compares what both have: a level must not seem harmless because its p99 falls on failed requests. */
function isClearlyWorse(level: Level, rival: Level, metrics: readonly Metric[]): boolean {
  const pairs = level.flatMap((mean) => {
    const counterpart = rival.find(({ kind }) => kind === mean.kind);
    return metrics.flatMap((metric) => {
      const own = slowdownOf(mean, metric);
      const other = counterpart && slowdownOf(counterpart, metric);
      return own && other ? { own, other } : [];
    });
  });
  const worstOfRival = Math.max(1, ...pairs.map(({ other }) => other.value));
  return pairs.some(({ own, other }) => {
    const isSignificant = own.low > Math.max(1, other.high);
    return own.value > (isSignificant ? TIE_FACTOR : MAX_NOISE_FACTOR) * worstOfRival;
  });
}

function slowdownOf({ ratios }: ConfigurationSummary, metric: Metric): Slowdown | undefined {
  const ratio = ratios[metric];
  if (!ratio) return undefined;
  const { value } = ratio;
  const low = ratio.low ?? value;
  const high = ratio.high ?? value;
  return metric === 'throughput_per_s'
    ? { value: 1 / value, low: 1 / high, high: 1 / low }
    : { value, low, high };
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
