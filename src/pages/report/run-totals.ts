// What the page shows of a run whose single requests are not stored.

import { groupBy } from '../../common/group.js';
import { LATENCY_LABELS, number } from '../../format/phrases.js';
import { formatFailed } from '../../format/tables/performance.js';
import { cached, type Queryable } from '../../results/core/query.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import type { PerformanceRow } from '../../results/performance/table.js';
import { ShownNumber, type Tabular, toTabular } from './tabular.js';

export interface RunTotals {
  /** Its rows of `performance`. */
  totals?: Tabular;
  slices?: Tabular;
}

const LATENCIES = ['mean_ms', 'p50_ms', 'p90_ms', 'p95_ms', 'p99_ms'] as const;

const performanceByRun = cached(async (data) => {
  const rows = (await measuredSummaries(data)).flatMap((summary) => summary.rows);
  return groupBy(rows, ({ run_id }) => run_id);
});

const slicesByRun = cached(async (data) => {
  const rows = await data.query<{ run_id: string }>(
    `SELECT run_id, round, kind, round(seconds, 3) AS "measured, s", ok AS succeeded, failed,
       round(ok / nullif(seconds, 0), 1) AS "requests/s", leader_cores AS "CPU of the leader, cores"
     FROM slices ORDER BY run_id, start_ns`,
  );
  return groupBy(rows, ({ run_id }) => run_id);
});

export async function runTotals(data: Queryable, id: string): Promise<RunTotals> {
  const totals = (await performanceByRun(data)).get(id)?.map(totalsRow);
  const slices = (await slicesByRun(data)).get(id)?.map(({ run_id: _, ...slice }) => slice);
  return { totals: totals && toTabular(totals), slices: slices && toTabular(slices) };
}

function totalsRow(row: PerformanceRow): object {
  const latencies = LATENCIES.map((name) => [
    `${LATENCY_LABELS[name]}, ms`,
    formatFailed({ rows: [row] }, name) ?? shownNumber(row[name]),
  ]);
  const { kind, throughput_per_s, note } = row;
  return { kind, 'requests/s': shownNumber(throughput_per_s), ...Object.fromEntries(latencies), note };
}

export function shownNumber(value: number | null | undefined): ShownNumber | null {
  return value == null ? null : new ShownNumber(value, number(value));
}
