// Compares the effects of faults with each other, and with that of the control.

import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import type { Mean } from './means.js';
import type { Metric } from './table.js';

/** The reads and the writes under one level of a fault. */
type Level = readonly Mean[];

/** Slowdowns within this factor of each other are a tie. */
const TIE_FACTOR = 1.1;
/** A larger slowdown counts even if its confidence interval includes no change, as it does when only some trials suffer. */
const MAX_NOISE_FACTOR = 3;

/** Returns the level with the largest slowdown in any of the metrics. In a tie, the earlier one wins. */
export function mostHarmfulLevel(levels: readonly Level[], metrics: readonly Metric[]): Level {
  let worst = levels[0] ?? [];
  for (const level of levels.slice(1))
    if (largestSlowdown(level, worst, metrics) > TIE_FACTOR * largestSlowdown(worst, level, metrics))
      worst = level;
  return worst;
}

/** Only counts what the rival has too, which must not seem harmless because its p99 falls on failed requests. */
function largestSlowdown(level: Level, rival: Level, metrics: readonly Metric[]): number {
  const slowdowns = level.flatMap((mean) => {
    const counterpart = rival.find(({ kind }) => kind === mean.kind);
    return metrics.filter((metric) => counterpart?.ratios[metric]).map((metric) => slowdownOf(mean, metric));
  });
  return Math.max(1, ...slowdowns);
}

/** Half the throughput, or twice the latency, is a slowdown of 2. */
function slowdownOf({ ratios }: Mean, metric: Metric): number {
  const ratio = ratios[metric];
  if (!ratio) return 1;
  const slowdown = metric === 'throughput_per_s' ? 1 / ratio.value : ratio.value;
  const isSignificant = (ratio.low ?? ratio.value) > 1 || (ratio.high ?? ratio.value) < 1;
  return isSignificant || slowdown > MAX_NOISE_FACTOR ? slowdown : 1;
}

/** Whether the whole confidence interval of a ratio is further from 1 than the ratio of its control among `all`, in either direction. */
export function exceedsControl(mean: Mean, metric: Metric, all: readonly Mean[]): boolean {
  const control = all.find(({ fault, baseline }) => fault === CONTROL_FAULT && baseline === mean.baseline);
  const controlRatio = control?.ratios[metric]?.value ?? 1;
  const noiseFactor = Math.max(controlRatio, 1 / controlRatio);
  const ratio = mean.ratios[metric];
  return (ratio?.low ?? 1) > noiseFactor || (ratio?.high ?? 1) < 1 / noiseFactor;
}
