// What service was like before its fault. Logs, probes and time series are all compared with it.

import { sumOf } from '../core/interval.js';
import { MAX_CHANCE, normalPauseS, type Pause } from './rules.js';

/** A part of a run, with the requests that it served. */
export interface Step extends Pause {
  readonly count: number;
}

/** Stands in for one more change between steps, so that a few equal steps prove little. */
const PRIOR_VARIANCE = 0.2 ** 2;
/** Steps only count as steadier than random arrivals if they vary this many times less. */
const STEADY_MARGIN = 3;
const MIN_USUAL_STEPS = 3;
/** However steady a load is, fewer requests than this may just fall into a neighbouring step. */
export const MIN_LOST_REQUESTS = 3;

export const secondsOf = (periods: readonly Pause[]): number =>
  sumOf(periods.map(({ fromS, toS }) => toS - fromS));

export const rateOf = (steps: readonly Step[]): number =>
  sumOf(steps.map(({ count }) => count)) / secondsOf(steps);

/** The log-likelihood ratio that chance exceeds once in a thousand runs of so many steps. */
export const evidenceByChance = (stepCount: number): number => Math.log(stepCount / MAX_CHANCE);

/** The rate at which random arrivals would vary as little as these steps do. An empty step counts with the next. */
export function steadinessPerS(steps: readonly Step[]): number {
  let [changes, variance, spanS, lastRate] = [0, PRIOR_VARIANCE, 0, 0];
  for (const { fromS, toS, count } of steps) {
    spanS += toS - fromS;
    if (count === 0) continue;
    const rate = count / spanS;
    // changes between neighbours ignore a warm-up, and their bound lets no burst dominate
    if (lastRate > 0) variance += 2 * ((rate - lastRate) / (rate + lastRate)) ** 2;
    [changes, spanS, lastRate] = [changes + 1, 0, rate];
  }
  return changes ** 2 / (variance * secondsOf(steps));
}

/** Other values, such as data rates, are never zero by chance. */
export const areCounts = (steps: readonly Step[]): boolean =>
  steps.every(({ count }) => count === 0 || Math.abs(count - (Math.round(count) || 1)) <= 0.03);

/** How much evidence one second without any service is. */
export function evidencePerS(steps: readonly Step[]): number {
  return areCounts(steps) ? Math.max(rateOf(steps), steadinessPerS(steps) / STEADY_MARGIN) : Infinity;
}

/** The steps before the fault, unless too few of them served a request. */
export function usualSteps(steps: readonly Step[], faultS: number | null): readonly Step[] {
  const served = steps.slice(
    Math.max(
      steps.findIndex(({ count }) => count > 0),
      0,
    ),
  );
  const before = served.filter(({ toS }) => toS <= (faultS ?? 0));
  return before.filter(({ count }) => count > 0).length >= MIN_USUAL_STEPS ? before : served;
}

/** How long service may pause by chance, or because such `pauses` recur before the fault. */
export function usualPauseS(steps: readonly Step[], pauses: readonly Pause[], faultS: number | null): number {
  const usual = usualSteps(steps, faultS);
  const byChanceS = rateOf(usual) > 0 ? evidenceByChance(steps.length) / evidencePerS(usual) : 0;
  return Math.max(byChanceS, normalPauseS(pauses, faultS));
}
