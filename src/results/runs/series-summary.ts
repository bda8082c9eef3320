// What an imported time series shows of its fault.

import { groupBy } from '../../common/group.js';
import { sumOf } from '../core/interval.js';
import { cached } from '../core/query.js';
import type { SeriesSummaryRow } from '../series/summary-table.js';

/** One run. Its rates are of reads and writes together, and its gap is that of the operation type with the longest one. */
export interface SeriesSummary extends Omit<SeriesSummaryRow, 'mean_ms'> {
  kinds: SeriesSummaryRow[];
}

export const seriesSummaryRows = cached((data) =>
  data.query<SeriesSummaryRow>('FROM series_summary ORDER BY run_id, kind'),
);

/** In the order of `run_id`. Empty for a dataset without series. */
export const seriesSummaries = cached(async (data): Promise<SeriesSummary[]> => {
  const byRun = groupBy(await seriesSummaryRows(data), ({ run_id }) => run_id);
  return [...byRun.values()].map(combineKinds);
});

export const seriesByRun = cached(
  async (data): Promise<ReadonlyMap<string, SeriesSummary>> =>
    new Map((await seriesSummaries(data)).map((summary) => [summary.run_id, summary])),
);

function combineKinds(kinds: SeriesSummaryRow[]): SeriesSummary {
  const worst = kinds.reduce((a, b) => ((b.longest_gap_s ?? -1) > (a.longest_gap_s ?? -1) ? b : a));
  const total = (column: 'before_per_s' | 'during_per_s' | 'after_per_s'): number | null => {
    const rates = kinds.flatMap((row) => row[column] ?? []);
    return rates.length === kinds.length ? sumOf(rates) : null;
  };
  return {
    ...worst,
    kinds,
    throughput_per_s: sumOf(kinds.map(({ throughput_per_s }) => throughput_per_s)),
    before_per_s: total('before_per_s'),
    during_per_s: total('during_per_s'),
    after_per_s: total('after_per_s'),
    missing_s: Math.max(...kinds.map(({ missing_s }) => missing_s)),
    ends_at_zero: kinds.some(({ ends_at_zero }) => ends_at_zero),
    is_lower_bound: kinds.some(({ is_lower_bound }) => is_lower_bound),
  };
}
