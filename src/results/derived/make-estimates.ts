import { maxOf, minOf } from '../../common/extremes.js';
import { fractionEstimate, meanEstimate, type Ratio } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import type { Configuration } from './configurations.js';
import { requestConfigurations } from './counted-runs.js';
import {
  ESTIMATES_VERSION,
  type EstimatedMetric,
  type EstimateRow,
  IMPACT_MEASURES,
  type ImpactMeasure,
  LAST_UNTIL_BACK,
} from './estimates.js';
import { KINDS, type Kind, outcomeShareFinder, REQUEST_SHARES } from './find-service-levels.js';
import { impactByRun, impactsOfTrials } from './impacts.js';

/** Computes the rows of `estimates` about outcomes of requests, outages and lost writes. */
export async function makeEstimates(data: Queryable): Promise<EstimateRow[]> {
  const all = await requestConfigurations(data);
  const sharesOf = await outcomeShareFinder(data);
  const outcomes = Object.keys(REQUEST_SHARES) as (keyof typeof REQUEST_SHARES)[];
  const outcomeRows = all.flatMap((configuration) =>
    KINDS.flatMap((kind) =>
      outcomes.flatMap((outcome) => {
        const shares = configuration.trials.flatMap((trial) => sharesOf(trial, kind)?.[outcome] ?? []);
        if (shares.length === 0) return [];
        return estimateRow(configuration, kind, outcome, { ...fractionEstimate(shares), method: 'mean' });
      }),
    ),
  );
  const byRun = await impactByRun(data);
  const impactRows = all.flatMap((one) =>
    IMPACT_MEASURES.flatMap((measure) => {
      const known = impactsOfTrials(one, byRun).filter((run) => run[measure] !== null);
      // a time that did not end only tells how long the run was, so it is never mixed with those that did
      const ended = known.filter(
        ({ recovered }) => recovered !== false || !LAST_UNTIL_BACK.includes(measure),
      );
      const runs = ended.length > 0 || measure === 'disruption_s' ? ended : known;
      if (runs.length === 0) return [];
      const runValues = runs.map((run) => run[measure]!);
      return {
        ...estimateRow(one, 'all', measure, { ...meanEstimate(runValues), method: 'mean' }),
        min: round(minOf(runValues)),
        max: round(maxOf(runValues)),
        lower_bound: ended.length === 0,
      };
    }),
  );
  return [...outcomeRows, ...impactRows];
}

/** Rounds to the digits that are the same on every machine. */
export function round(value: number | null | undefined): number | null {
  return value == null ? null : Number(value.toPrecision(12));
}

/** Returns an absolute value as a row of the table `estimates`, which names a configuration after its first run. */
export function estimateRow(
  one: Configuration,
  kind: Kind | 'all',
  measure: EstimatedMetric | ImpactMeasure,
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
    definition: ESTIMATES_VERSION,
    min: null,
    max: null,
    lower_bound: null,
  };
}
