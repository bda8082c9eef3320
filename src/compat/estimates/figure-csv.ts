import type { Queryable } from '../../results/core/query.js';
import {
  type EstimatedMetric,
  type EstimateRow,
  type Estimates,
  estimatesCsv,
} from '../../results/derived/estimates.js';
import type { Impact } from '../../results/derived/impacts.js';
import { estimateRow, round } from '../../results/derived/make-estimates.js';
import {
  type ConfigurationSummary,
  countUnbounded,
  measuredSummaries,
} from '../../results/performance/summaries.js';
import type { Metric } from '../../results/performance/table.js';
import { absoluteEstimates, ratioEstimates } from './read.js';

/** The statistic behind each value of the column `measure`. */
const STATISTICS = {
  served: 'throughput_per_s',
  answered: 'throughput_per_s',
  mean_ms: 'mean_ms',
  p50_ms: 'p50_ms',
  p99_ms: 'p99_ms',
} as const satisfies Record<string, Metric>;

type Name = keyof typeof STATISTICS;

/** In an open loop, `served` and `in_time` only count answers within 1 s. No figure here draws them, but users' programs read them. */
export interface WithOpenLoops {
  openLoops?: readonly Estimates[];
}

export async function withOpenLoops<Answer>(
  data: Queryable,
  answer: Answer,
): Promise<Answer & WithOpenLoops> {
  if (!(await measuredSummaries(data)).some(isOpen)) return { ...answer, openLoops: [] };
  const all = [...(await ratioEstimates(data)), ...(await absoluteEstimates(data))];
  return { ...answer, openLoops: all.filter(isOpen) };
}

const isOpen = ({ arrivals }: Pick<ConfigurationSummary, 'arrivals'>) => arrivals === 'open';

/** The numbers of a figure: shares, means and those of the baselines. Users' programs expect the columns of the table `estimates`. */
export function meansCsv(
  means: readonly ConfigurationSummary[],
  names: readonly Name[],
  outages: readonly Impact[] = [],
  openLoops: readonly Estimates[] = [],
): Record<string, string> {
  const all = [...new Set(means.flatMap((one) => [one, one.baseline ?? one]))];
  const rows = all.flatMap((one) =>
    names.flatMap((name) => rowsOf(one, name === 'served' && isOpen(one) ? 'answered' : name)),
  );
  const isDrawn = ({ kind, trials }: Estimates) =>
    all.some((one) => one.kind === kind && trials.some(({ run_id }) => run_id === one.trials[0]?.run_id));
  const inTime = (names.includes('served') ? openLoops : [])
    .filter(isDrawn)
    .flatMap((one) => one.rows.filter(({ measure }) => measure === 'served' || measure === 'in_time'));
  const measures = [...(names as EstimatedMetric[]), 'answered', 'in_time'] as const;
  const ofOutages = ['disruption_s', 'downtime_s', 'longest_gap_s', 'lost_writes'] as const;
  return estimatesCsv([{ rows }, { rows: inTime }, ...outages], ...measures, ...ofOutages);
}

function rowsOf(one: ConfigurationSummary, name: Name): EstimateRow[] {
  const statistic = STATISTICS[name];
  const [mean, share] = [one.means[statistic], one.ratios[statistic]];
  if (!mean && countUnbounded(one, statistic) === 0) return [];
  const ofMean = estimateRow(one, one.kind, name as EstimatedMetric, mean && { ...mean, method: 'mean' });
  if (!share || !one.baseline) return [ofMean];
  const ofShare = {
    ...estimateRow(one, one.kind, name as EstimatedMetric, { ...share, method: 'mean' }),
    baseline: one.baseline.trials[0]?.run_id ?? null,
    without: round(one.baseline.means[statistic]?.value),
  };
  return [ofShare, ofMean];
}
