// The table `performance_summary`: its columns, and its rows. summaries.ts computes the numbers.

import { boolean, double, integer, type RowOf, type TableDef, varchar } from '../../dataset/schema.js';
import { NOTE_SEPARATOR } from '../../vocabulary/notes.js';
import type { Queryable } from '../core/query.js';
import { percentileNotes } from './percentile-notes.js';
import { type ConfigurationSummary, countUnbounded, measuredSummaries } from './summaries.js';
import { METRICS, type Metric, NAME_COLUMNS } from './table.js';

export const PERFORMANCE_SUMMARY = {
  name: 'performance_summary',
  file: 'performance_summary.csv',
  row: 'a metric of a configuration and operation type: its mean over trials and its ratio to the baseline, with 95% confidence intervals',
  key: ['setting', 'kind', 'metric'],
  sortedBy: [],
  columns: [
    NAME_COLUMNS.setting,
    NAME_COLUMNS.baseline,
    NAME_COLUMNS.source,
    varchar(
      'machine?',
      'The host of the runs, with its CPU if the name is ambiguous; null if it was not recorded',
    ),
    ...NAME_COLUMNS.system,
    varchar('kind', 'The operation type: read or write; request if that is not known'),
    ...NAME_COLUMNS.fault,
    double(
      'severity?',
      'The level of the fault; null if it has none, or if a relative limit had different absolute values',
    ),
    NAME_COLUMNS.severityUnit,
    double('severity_share?', 'A limit as a fraction of the node’s fault-free usage, if it was set that way'),
    varchar('metric', 'The column of performance that the row summarizes', { oneOf: METRICS }),
    integer('trials', 'Number of trials in the mean'),
    double('mean?', 'Mean over trials; null for a percentile that falls on failed requests in any trial'),
    double('ci_low?', 'Lower end of the mean’s 95% confidence interval; null for one trial'),
    double('ci_high?', 'Upper end of that interval'),
    double(
      'ratio?',
      'The mean divided by that of the baseline, where 1 is no change; null without a baseline. A paired ratio leaves out trials whose block has no baseline, and the note says so',
    ),
    double('ratio_ci_low?', 'Lower end of the ratio’s 95% confidence interval; null if a side has one trial'),
    double('ratio_ci_high?', 'Upper end of that interval'),
    boolean('paired?', 'Whether the ratio was taken over the blocks that both sides have'),
    varchar('note?', 'The notes of the trials, and what the mean or the ratio leaves out'),
    double(
      'baseline_mean?',
      'The divisor of the ratio: the mean without a fault, in the same window. For a paired ratio, over the common blocks',
    ),
    NAME_COLUMNS.label,
  ],
} as const satisfies TableDef;

export type PerformanceSummaryRow = RowOf<typeof PERFORMANCE_SUMMARY>;

export async function makePerformanceSummary(data: Queryable): Promise<PerformanceSummaryRow[]> {
  const order = await data.query<{ setting: string; kind: string }>('SELECT setting, kind FROM performance');
  const positions = new Map(order.map(({ setting, kind }, position) => [`${kind} ${setting}`, position]));
  const positionOf = ({ setting, kind }: ConfigurationSummary) => positions.get(`${kind} ${setting}`) ?? 0;
  const summaries = (await measuredSummaries(data)).toSorted((a, b) => positionOf(a) - positionOf(b));
  const rows = summaries.flatMap((summary) => METRICS.map((metric) => summaryRow(summary, metric)));
  return rows.filter((row) => row !== undefined);
}

/** Undefined if the metric was not recorded. A percentile that falls on failed requests does get a row. */
function summaryRow(summary: ConfigurationSummary, metric: Metric): PerformanceSummaryRow | undefined {
  const [firstTrial] = summary.rows;
  const mean = summary.means[metric];
  const ratio = summary.ratios[metric];
  const unboundedTrials = countUnbounded(summary, metric);
  const wasRecorded = mean !== null || unboundedTrials > 0;
  if (!firstTrial || !wasRecorded) return undefined;

  const notes = [...summary.notes, ...percentileNotes(summary, metric)];
  if (unboundedTrials > 0)
    notes.push(`${metric} falls on failed requests in ${unboundedTrials} of ${summary.rows.length} trials`);

  return {
    // The columns that name the configuration are the same in every trial.
    ...firstTrial,
    machine: summary.machine || null,
    severity: summary.severity,
    severity_share: summary.severity_share ?? null,
    metric,
    trials: mean?.trials ?? summary.rows.length,
    mean: mean?.value ?? null,
    ci_low: mean?.low ?? null,
    ci_high: mean?.high ?? null,
    ratio: ratio?.value ?? null,
    ratio_ci_low: ratio?.low ?? null,
    ratio_ci_high: ratio?.high ?? null,
    paired: ratio?.paired ?? null,
    baseline_mean: summary.baselineMeans[metric],
    note: notes.join(NOTE_SEPARATOR) || null,
  };
}
