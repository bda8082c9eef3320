import { groupBy } from '../../common/group.js';
import type { RowOf } from '../../dataset/schema.js';
import type { Estimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import type { impact } from '../impact.js';
import { type Configuration, confirmedConfigurations } from './configurations.js';
import type { EstimateRow, ImpactMeasure } from './estimates.js';

/** The row of a run in the table `impact`. */
export type RunImpact = RowOf<typeof impact>;

/** The mean over the trials that have a value, with its 95 % interval and the range. */
export interface ImpactEstimate extends Estimate {
  min: number;
  max: number;
  /** Whether a run ended before service was back. Show the mean and the maximum with “≥” then. */
  lower_bound: boolean;
}

export interface Impact extends Configuration {
  /** One for each trial. */
  runs: RunImpact[];
  /** A measure is missing if no trial has a value. */
  estimates: Partial<Record<ImpactMeasure, ImpactEstimate>>;
  rows: EstimateRow[];
}

export const impactByRun = cached(async (data): Promise<ReadonlyMap<string, RunImpact>> => {
  const rows = await data.query<RunImpact>('FROM impact ORDER BY run_id');
  return new Map(rows.map((row) => [row.run_id, row]));
});

/** How long the clients of each configuration were without service, and what they lost. */
export const impacts = cached(async (data): Promise<Impact[]> => {
  const byRun = await impactByRun(data);
  const allRows = await data.query<EstimateRow>(
    `FROM estimates WHERE kind = 'all' ORDER BY configuration, measure`,
  );
  const rowsByName = groupBy(allRows, ({ configuration }) => configuration);
  return (await confirmedConfigurations(data)).map((one) => {
    const rows = rowsByName.get(one.trials[0]!.run_id) ?? [];
    const estimates = rows.map(({ measure, value, low, high, trials, min, max, lower_bound }) => [
      measure,
      { value, low, high, trials, min, max, lower_bound },
    ]);
    const runs = one.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    return { ...one, runs, estimates: Object.fromEntries(estimates), rows };
  });
});
