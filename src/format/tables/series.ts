import { naturalOrder } from '../../common/natural-order.js';
import { number } from '../../common/quantities.js';
import type { Queryable } from '../../results/core/query.js';
import { seriesMeans } from '../../results/performance/series-means.js';
import { asOneGap, hasSeveralGaps, seriesSummaryRows } from '../../results/runs/series-summary.js';
import { seriesContents } from '../../results/runs/timeline-series.js';
import type { SeriesSummaryRow } from '../../results/series/summary-table.js';
import { configurationLabel } from '../labels.js';
import { plusMinus } from '../mean.js';
import { gapText, seriesTime, stepText } from '../series.js';
import type { CaptionedTable } from './formats.js';
import type { FindingsRow, FindingsTable } from './table.js';

const CAPTION =
  'Time series: throughput per second before, during and after the fault, and the total time at zero from the fault on, without pauses that chance or earlier pauses explain. The step is its precision.';
const BOUND_NOTE =
  '≥ marks a lower bound: the series ends at zero or early, or missing rows may hide a longer time.';
const MISSING_NOTE = 'Missing rows count neither as zero nor in a mean.';
const PERCENTILES_NOTE =
  'Percentiles of intervals do not give those of a run. The figure timeline shows them.';

export const seriesTable: FindingsTable = {
  title: 'Throughput over time',
  about: [CAPTION, BOUND_NOTE, MISSING_NOTE].join(' '),
  rows: async (data) => rowsOfRuns(await seriesSummaryRows(data)),
};

/** The terminal reports no more runs one by one. */
export const MAX_LISTED_RUNS = 5;

/** The tables of `summary`: each run, and the configurations that have several. If it is brief: the worst runs, and all configurations. */
export async function seriesTables(data: Queryable, isBrief: boolean): Promise<CaptionedTable[]> {
  const all = await seriesSummaryRows(data);
  const contents = [...(await seriesContents(data)).values()].flat();
  const notes = [
    all.some((row) => asOneGap(row).is_lower_bound && row.longest_gap_s) && BOUND_NOTE,
    all.some(({ missing_s }) => missing_s > 0) && MISSING_NOTE,
    contents.some(({ p50_ms, p95_ms, p99_ms }) => p50_ms || p95_ms || p99_ms) && PERCENTILES_NOTE,
  ].filter((note) => note !== false);
  const caption = isBrief ? `${CAPTION} Only the worst runs are listed.` : CAPTION;
  const rows = rowsOfRuns(isBrief ? worstOf(all) : all);
  return [{ name: 'series', caption, rows, notes }, await meansTable(data, isBrief ? 1 : 2)];
}

function worstOf(all: readonly SeriesSummaryRow[]): SeriesSummaryRow[] {
  return all
    .filter(({ gaps, missing_s }) => gaps || missing_s > 0)
    .sort(
      (a, b) =>
        Number(b.ends_at_zero) - Number(a.ends_at_zero) ||
        (b.total_gap_s ?? 0) - (a.total_gap_s ?? 0) ||
        b.missing_s - a.missing_s,
    )
    .slice(0, MAX_LISTED_RUNS);
}

function rowsOfRuns(summaries: readonly SeriesSummaryRow[]): FindingsRow[] {
  const rate = (perS: number | null): string | null => (perS === null ? null : number(perS));
  const all = summaries.toSorted((a, b) => naturalOrder(a.run_id, b.run_id));
  const hasSeveral = all.some(hasSeveralGaps);
  return all.map((row) => ({
    run: row.run_id,
    type: `${row.kind}s`,
    unit: row.throughput_unit,
    'whole run': row.fault_s === null ? rate(row.throughput_per_s) : null,
    before: rate(row.before_per_s),
    during: rate(row.during_per_s),
    after: rate(row.after_per_s),
    'at zero': gapText(asOneGap(row)),
    times: hasSeveral ? row.gaps : null,
    longest: hasSeveral ? gapText(row) : null,
    step: stepText(row),
    missing: row.missing_s > 0 ? seriesTime(row.missing_s, row) : null,
  }));
}

/** Without a fault time or a gap, the table of throughput has all that there is to say. */
async function meansTable(data: Queryable, minTrials: number): Promise<CaptionedTable> {
  const means = (await seriesMeans(data)).filter(
    ({ trials, before, gap }) => trials >= minTrials && (before || gap?.value || trials > (gap?.trials ?? 0)),
  );
  const rows = means.map(({ configuration, trials, before, during, gap }) => ({
    configuration: configurationLabel(configuration),
    type: `${configuration.kind}s`,
    n: trials,
    before: before && plusMinus(before),
    during: during && plusMinus(during),
    'at zero, s': gap && plusMinus(gap),
    'lower bounds': trials - (gap?.trials ?? 0) || null,
  }));
  const caption =
    'Time series: mean of n trials ± 95% confidence interval. Lower bounds are counted, and not averaged.';
  return { name: 'series-means', caption, rows, notes: [] };
}
