// A stalled trial inflates the variance, and a crashed one shrinks the sample. Either would let a slow side pass a t-test by getting worse.

import { meanOf } from '../../results/core/interval.js';
import { type BlockValue, logPValue } from '../../results/performance/ratio.js';

/** A trial has stalled if the upper quartile of both sides' speeds is more than so many times its own. */
const STALL_FACTOR = 2;

/**
 * Tests whether `slow` is slower than `fast`, with stalled trials raised to a bound (winsorized). Each bound
 * comes from both sides and applies to both, so it favours neither. Null without a stalled trial, or without a test.
 * @param slow speeds, with 0 for a crashed trial
 */
export function winsorizedPValue(slow: readonly BlockValue[], fast: readonly BlockValue[]): number | null {
  const speeds = [...slow, ...fast].map(({ value }) => value);
  const completed = speeds.filter((speed) => speed > 0).sort((a, b) => a - b);
  const stallBound = (completed[Math.floor(0.75 * completed.length)] ?? 0) / STALL_FACTOR;
  if (speeds.every((speed) => speed >= stallBound)) return null;
  const slowestFrom = (least: number) => completed.find((speed) => speed >= least) ?? least;
  // the last bound keeps the spread of a side that is about half as fast, without which the t-test has fewer degrees of freedom
  const bounds = [stallBound, slowestFrom(stallBound), slowestFrom(stallBound / STALL_FACTOR)];
  const pValues = bounds.flatMap((bound) => {
    const [raisedSlow, raisedFast] = [raiseTo(bound, slow), raiseTo(bound, fast)];
    if (meanLog(raisedSlow) > meanLog(raisedFast) - 1e-9) return [];
    return logPValue(raisedSlow, raisedFast) ?? [];
  });
  return pValues.length > 0 ? Math.min(...pValues) : null;
}

function raiseTo(bound: number, trials: readonly BlockValue[]): BlockValue[] {
  return trials.map(({ block, value }) => ({ block, value: Math.max(value, bound) }));
}

const meanLog = (trials: readonly BlockValue[]): number => meanOf(trials.map(({ value }) => Math.log(value)));
