import { meanEstimate, type Ratio, shareEstimate } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import type { Configuration } from './configurations.js';
import { ESTIMATES_VERSION, type EstimateRow, type ImpactMeasure, type Measure } from './estimates.js';
import { type Kind, outcomeShareFinder, REQUEST_SHARES, serviceLevelFinder } from './find-service-levels.js';
import type { Trial } from './trials.js';

/** A measure of one run. Undefined if the run has no data for the measure. `p99_ms` is null if over 1 % of the requests did not succeed. */
type RunValue = number | null | undefined;

/** Returns the mean over the recorded values. Null if one of them is null, and undefined if none was recorded. */
export function meanOverRuns(measure: Measure, values: readonly RunValue[]): Ratio | null | undefined {
  const recorded = values.filter((value) => value !== undefined);
  const numbers = recorded.filter((value) => value !== null);
  if (recorded.length === 0) return undefined;
  if (numbers.length < recorded.length) return null;
  return { ...(measure in REQUEST_SHARES ? shareEstimate(numbers) : meanEstimate(numbers)), method: 'mean' };
}

/** Rounds to the digits that are the same on every machine. */
export function round(value: RunValue): number | null {
  return value == null ? null : Number(value.toPrecision(12));
}

/** Shorter latencies are raised to this value, because 0 has no logarithm. */
const MIN_LATENCY_MS = 1e-6;

/** Returns a function that finds a measure of one run. If `comparedWith` has a fault, the run is measured in the seconds of that fault. */
export async function runValueFinder(data: Queryable) {
  const serviceLevelOf = await serviceLevelFinder(data);
  const sharesOf = await outcomeShareFinder(data);
  return (trial: Trial, kind: Kind, measure: Measure, comparedWith?: Configuration): RunValue => {
    if (measure in REQUEST_SHARES) return sharesOf(trial, kind)?.[measure as keyof typeof REQUEST_SHARES];
    const level = serviceLevelOf(trial, kind, comparedWith);
    if (!level) return undefined;
    const { served: successes, within_1s, seconds, mean_ms, p99_due_ms, offered } = level;
    if (measure === 'served') return (trial.arrivals === 'open' ? within_1s! : successes) / seconds;
    if (measure === 'answered') return successes / seconds;
    if (measure === 'mean_ms') return mean_ms === null ? undefined : Math.max(mean_ms, MIN_LATENCY_MS);
    if (p99_due_ms === null) return offered ? null : undefined;
    return Math.max(p99_due_ms, MIN_LATENCY_MS);
  };
}

/** Returns an absolute value as a row of the table `estimates`, which names a configuration after its first run. */
export function estimateRow(
  one: Configuration,
  kind: Kind | 'all',
  measure: Measure | ImpactMeasure,
  estimate: Ratio | null,
): EstimateRow {
  return {
    configuration: one.trials[0]!.run_id,
    fault: one.fault,
    severity: one.severity,
    role: one.target_role,
    kind,
    measure,
    value: round(estimate?.value),
    low: round(estimate?.low),
    high: round(estimate?.high),
    trials: estimate?.trials ?? one.trials.length,
    baseline: null,
    without: null,
    method: estimate?.method ?? null,
    claim: null,
    chance: null, // the p-value, which only the rows of claims have
    definition: ESTIMATES_VERSION,
    min: null,
    max: null,
    lower_bound: null,
  };
}
