import { type EstimateRow, estimatesCsv, type Measure } from '../../results/derived/estimates.js';
import type { Impact } from '../../results/derived/impacts.js';
import { estimateRow, round } from '../../results/derived/run-values.js';
import type { Mean } from '../../results/performance/means.js';
import { drawnMean, drawnShare, isUnbounded, type Statistic, THROUGHPUT } from './statistic.js';

/** The statistic behind each value of the column `measure`. */
const STATISTICS = {
  served: THROUGHPUT,
  answered: THROUGHPUT,
  mean_ms: 'mean_ms',
  p50_ms: 'p50_ms',
  p99_ms: 'p99_ms',
} as const satisfies Record<string, Statistic>;

type Name = keyof typeof STATISTICS;

/** The numbers of a figure: shares, means and those of the baselines. Users' programs expect the columns of the table `estimates`. */
export function meansCsv(
  means: readonly Mean[],
  names: readonly Name[],
  outages: readonly Impact[] = [],
): Record<string, string> {
  const all = new Set(means.flatMap((one) => [one, one.baseline ?? one]));
  const rows = [...all].flatMap((one) => names.flatMap((name) => rowsOf(one, name)));
  const ofOutages = ['disruption_s', 'downtime_s', 'longest_gap_s', 'lost_writes'] as const;
  return estimatesCsv([{ rows }, ...outages], ...(names as Measure[]), ...ofOutages);
}

function rowsOf(one: Mean, name: Name): EstimateRow[] {
  const statistic = STATISTICS[name];
  const [mean, share] = [drawnMean(one, statistic), drawnShare(one, statistic)];
  if (!mean && !isUnbounded(one, statistic)) return [];
  const ofMean = estimateRow(one, one.kind, name as Measure, mean && { ...mean, method: 'mean' });
  if (!share || !one.baseline) return [ofMean];
  const ofShare = {
    ...estimateRow(one, one.kind, name as Measure, { ...share, method: 'mean' }),
    baseline: one.baseline.trials[0]?.run_id ?? null,
    without: round(one.baseline.means[statistic]?.value),
  };
  return [ofShare, ofMean];
}
