// Where runs differ in their mix, the rates of reads and of writes do not show which run is faster.

import { ANY_REQUEST } from '../../../vocabulary/attempts.js';
import { NO_PERCENTILES } from '../../../vocabulary/percentiles.js';
import type { Total, TotalsRun } from '../run.js';
import { scale } from '../run.js';
import { type Summary, sumByKind } from './summary.js';

type ToolRun = TotalsRun & Pick<Summary, 'printedRate'>;

/** A chosen limit. The trials of one workload differ by less in their share of reads. */
const MAX_SHARE_SPREAD = 0.03;
const MAX_ROUNDING = 0.01;

const attemptedRate = (totals: readonly Total[]): number =>
  totals.reduce((sum, total) => sum + (total.throughput_per_s ?? 0) + (total.failed_per_s ?? 0), 0);

const readShareOf = ({ totals }: ToolRun): number =>
  attemptedRate(totals.filter(({ kind }) => kind === 'read')) / attemptedRate(totals);

/** Gives the summaries of load tools a total of all requests, if they differ in their share of reads. */
export function addOverallTotals(all: readonly ToolRun[]): void {
  const runs = all.filter(({ tool, totals }) => tool && totals.some(({ kind }) => kind !== ANY_REQUEST));
  const shares = runs.map(readShareOf).filter(Number.isFinite);
  const hasMix = runs.some(({ totals }) => totals.length > 1);
  if (!hasMix || Math.max(...shares) - Math.min(...shares) <= MAX_SHARE_SPREAD) return;
  for (const run of runs)
    run.totals = [...run.totals.filter(({ kind }) => kind !== ANY_REQUEST), ...overallOf(run)];
}

/** The tool's own rate has a read-modify-write once, whereas the reads and the writes each have it. */
function overallOf({ totals, printedRate }: ToolRun): Total[] {
  const sums = sumByKind(totals.map((total) => ({ ...total, kind: ANY_REQUEST })));
  const factor = (printedRate ?? Number.NaN) / attemptedRate(totals);
  if (!(Math.abs(factor - 1) > MAX_ROUNDING)) return sums;
  return sums.map((sum) => ({
    ...sum,
    throughput_per_s: scale(sum.throughput_per_s, factor),
    failed_per_s: scale(sum.failed_per_s, factor),
    mean_ms: null,
    ...NO_PERCENTILES,
    note: 'from the tool’s own overall rate',
  }));
}
