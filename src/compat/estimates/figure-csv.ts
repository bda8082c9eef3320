import type { Queryable } from '../../results/core/query.js';
import { type EstimatedMetric, type EstimateRow, estimatesCsv } from '../../results/derived/estimates.js';
import type { Impact } from '../../results/derived/impacts.js';
import { type ConfigurationSummary, measuredSummaries } from '../../results/performance/summaries.js';
import { type MeasureName, summaryRows } from './summary-rows.js';

/** In an open loop, `served` and `in_time` only count answers within 1 s. No figure here draws them, but users' programs read them. */
export interface WithOpenLoops {
  openLoops?: readonly EstimateRow[];
}

export async function withOpenLoops<Answer>(
  data: Queryable,
  answer: Answer,
): Promise<Answer & WithOpenLoops> {
  if (!(await measuredSummaries(data)).some(isOpen)) return { ...answer, openLoops: [] };
  const openLoops = await data.query<EstimateRow>(
    `FROM estimates WHERE measure IN ('served', 'in_time') ORDER BY baseline IS NULL, configuration, kind, measure`,
  );
  return { ...answer, openLoops };
}

const isOpen = ({ arrivals }: Pick<ConfigurationSummary, 'arrivals'>) => arrivals === 'open';

/** The numbers of a figure: shares, means and those of the baselines. Users' programs expect the columns of the table `estimates`. */
export function meansCsv(
  means: readonly ConfigurationSummary[],
  names: readonly MeasureName[],
  outages: readonly Impact[] = [],
  openLoops: readonly EstimateRow[] = [],
): Record<string, string> {
  const all = [...new Set(means.flatMap((one) => [one, one.baseline ?? one]))];
  const rows = all.flatMap((one) =>
    names.flatMap((name) => summaryRows(one, name === 'served' && isOpen(one) ? 'answered' : name)),
  );
  const isDrawn = ({ kind, configuration }: EstimateRow) =>
    all.some(
      (one) => isOpen(one) && one.kind === kind && one.trials.some(({ run_id }) => run_id === configuration),
    );
  const inTime = names.includes('served') ? openLoops.filter(isDrawn) : [];
  const measures = [...(names as EstimatedMetric[]), 'answered', 'in_time'] as const;
  const ofOutages = ['disruption_s', 'downtime_s', 'longest_gap_s', 'lost_writes'] as const;
  return estimatesCsv([{ rows }, { rows: inTime }, ...outages], ...measures, ...ofOutages);
}
