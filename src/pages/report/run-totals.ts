// What the page shows of a run whose single requests are not stored.

import { groupBy } from '../../common/group.js';
import { LATENCY_LABELS, number } from '../../format/phrases.js';
import { formatFailed } from '../../format/tables/performance.js';
import { cached, type Queryable } from '../../results/core/query.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import type { PerformanceRow } from '../../results/performance/table.js';
import { type SliceRate, sliceRatesByRun } from '../../results/runs/slice-rates.js';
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

export async function runTotals(data: Queryable, id: string): Promise<RunTotals> {
  const totals = (await performanceByRun(data)).get(id)?.map(totalsRow);
  const slices = (await sliceRatesByRun(data)).get(id)?.map(sliceRow);
  return { totals: totals && toTabular(totals), slices: slices && toTabular(slices) };
}

function sliceRow({ round, kind, seconds, ok, failed, per_s, leader_cores }: SliceRate): object {
  return {
    round,
    kind,
    'measured, s': seconds,
    succeeded: ok,
    failed,
    'requests/s': per_s,
    'CPU of the leader, cores': leader_cores,
  };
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
