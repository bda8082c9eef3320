import { type Estimate, meanEstimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import { asOneGap, seriesByRun } from '../runs/series-summary.js';
import { type ConfigurationSummary, measuredSummaries } from './summaries.js';

export interface SeriesMean {
  configuration: ConfigurationSummary;
  trials: number;
  before: Estimate | null;
  during: Estimate | null;
  /** The total time at zero, over the trials in which it is no lower bound. */
  gap: Estimate | null;
}

/** The means of each configuration and operation type that has a time series. */
export const seriesMeans = cached(async (data): Promise<SeriesMean[]> => {
  const byRun = await seriesByRun(data);
  return (await measuredSummaries(data)).flatMap((configuration) => {
    const trials = configuration.rows
      .flatMap(({ run_id }) => byRun.get(run_id)?.kinds ?? [])
      .filter(({ kind }) => kind === configuration.kind)
      .map(asOneGap);
    if (trials.length === 0) return [];
    return {
      configuration,
      trials: trials.length,
      before: meanOfKnown(trials.map(({ before_per_s }) => before_per_s)),
      during: meanOfKnown(trials.map(({ during_per_s }) => during_per_s)),
      gap: meanOfKnown(trials.map((trial) => (trial.is_lower_bound ? null : trial.longest_gap_s))),
    };
  });
});

function meanOfKnown(values: readonly (number | null)[]): Estimate | null {
  const known = values.filter((value) => value !== null);
  return known.length > 0 ? meanEstimate(known) : null;
}
