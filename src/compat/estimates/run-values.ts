import { meanEstimate, type Ratio } from '../../results/core/interval.js';
import type { Queryable } from '../../results/core/query.js';
import type { Configuration } from '../../results/derived/configurations.js';
import type { EstimatedMetric } from '../../results/derived/estimates.js';
import { type Kind, serviceLevelFinder } from '../../results/derived/find-service-levels.js';
import type { Trial } from '../../results/derived/trials.js';

/** A measure of one run. Undefined if the run has no data for the measure. `p99_ms` is null if over 1 % of the requests did not succeed. */
type RunValue = number | null | undefined;

/** Returns the mean over the recorded values. Null if one of them is null, and undefined if none was recorded. */
export function meanOverRuns(values: readonly RunValue[]): Ratio | null | undefined {
  const recorded = values.filter((value) => value !== undefined);
  const numbers = recorded.filter((value) => value !== null);
  if (recorded.length === 0) return undefined;
  if (numbers.length < recorded.length) return null;
  return { ...meanEstimate(numbers), method: 'mean' };
}

/** Shorter latencies are raised to this value, because 0 has no logarithm. */
const MIN_LATENCY_MS = 1e-6;

/** Returns a function that finds a measure of one run. If `comparedWith` has a fault, the run is measured in the seconds of that fault. */
export async function runValueFinder(data: Queryable) {
  const serviceLevelOf = await serviceLevelFinder(data);
  return (trial: Trial, kind: Kind, measure: EstimatedMetric, comparedWith?: Configuration): RunValue => {
    const level = serviceLevelOf(trial, kind, comparedWith);
    if (!level) return undefined;
    const { served: successes, within_1s, seconds, mean_ms, p99_due_ms, offered } = level;
    const rateOf = (count: number | null) => (count === null ? undefined : count / seconds);
    if (measure === 'served') return rateOf(trial.arrivals === 'open' ? within_1s : successes);
    if (measure === 'answered') return rateOf(successes);
    if (measure === 'mean_ms') return mean_ms === null ? undefined : Math.max(mean_ms, MIN_LATENCY_MS);
    if (p99_due_ms === null) return offered ? null : undefined;
    return Math.max(p99_due_ms, MIN_LATENCY_MS);
  };
}
