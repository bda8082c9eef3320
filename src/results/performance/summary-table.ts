import { boolean, double, integer, type RowOf, type TableDef, varchar } from '../../dataset/schema.js';
import { NOTE_SEPARATOR } from '../../vocabulary/notes.js';
import type { Queryable } from '../core/query.js';
import { type ConfigurationSummary, countUnbounded, measuredSummaries } from './summaries.js';
import { METRICS, type Metric } from './table.js';

const SAME = 'As in performance';

/** Like `performance`, it is computed when a query names it, and is a file only in a package. */
export const PERFORMANCE_SUMMARY = {
  name: 'performance_summary',
  file: 'performance_summary.csv',
  row: 'a metric of a configuration and operation type: its mean over trials and its ratio to the baseline, with 95% confidence intervals',
  key: ['setting', 'kind', 'metric'],
  sortedBy: ['setting', 'kind', 'metric'],
  columns: [
    varchar('setting', SAME),
    varchar('baseline?', SAME),
    varchar('source', 'The campaign of the runs. “dataset merge --names” chooses it for each merged dataset'),
    varchar(
      'machine?',
      'The host of the runs, with its CPU if the name is ambiguous; null if it was not recorded',
    ),
    varchar('database', SAME),
    varchar('release?', SAME),
    varchar('workload', SAME),
    integer('workers?', SAME),
    varchar('rate?', SAME),
    varchar('variant?', SAME),
    varchar('kind', SAME),
    varchar('fault', SAME),
    varchar('fault_label', SAME),
    varchar('target_role', SAME),
    double('severity?', `${SAME}; null if a limit relative to normal use had different amounts`),
    varchar('severity_unit?', SAME),
    double('severity_share?', 'A limit as a fraction of what the node normally uses, if it was set that way'),
    varchar('metric', 'The column of performance that the row summarizes', { oneOf: METRICS }),
    integer('trials', 'Number of trials in the mean'),
    double('mean?', 'Mean over trials; null for a percentile that falls on failed requests in any trial'),
    double('ci_low?', 'Lower end of the mean’s 95% confidence interval; null for one trial'),
    double('ci_high?', 'Upper end of that interval'),
    double(
      'ratio?',
      'The mean relative to that of the baseline, where 1 is no change; null without a baseline',
    ),
    double('ratio_ci_low?', 'Lower end of the ratio’s 95% confidence interval; null if a side has one trial'),
    double('ratio_ci_high?', 'Upper end of that interval'),
    boolean('paired?', 'Whether the ratio was taken over the blocks that both sides have'),
    varchar('note?', 'The notes of the trials, and what the mean or the ratio leaves out'),
  ],
} as const satisfies TableDef;

export type PerformanceSummaryRow = RowOf<typeof PERFORMANCE_SUMMARY>;

export async function makePerformanceSummary(data: Queryable): Promise<PerformanceSummaryRow[]> {
  return (await measuredSummaries(data)).flatMap((mean) =>
    METRICS.flatMap((metric) => summaryRow(mean, metric) ?? []),
  );
}

function summaryRow(mean: ConfigurationSummary, metric: Metric): PerformanceSummaryRow | undefined {
  const [estimate, ratio] = [mean.means[metric], mean.ratios[metric]];
  const [firstTrial] = mean.rows;
  const unbounded = countUnbounded(mean, metric);
  if (!firstTrial || (!estimate && unbounded === 0)) return undefined;
  const notes = [...mean.notes];
  if (unbounded > 0)
    notes.push(`${metric} falls on failed requests in ${unbounded} of ${mean.rows.length} trials`);
  return {
    ...firstTrial,
    source: mean.campaign,
    machine: mean.machine || null,
    severity: mean.severity,
    severity_share: mean.severity_share ?? null,
    metric,
    trials: estimate?.trials ?? mean.rows.length,
    mean: estimate?.value ?? null,
    ci_low: estimate?.low ?? null,
    ci_high: estimate?.high ?? null,
    ratio: ratio?.value ?? null,
    ratio_ci_low: ratio?.low ?? null,
    ratio_ci_high: ratio?.high ?? null,
    paired: ratio?.paired ?? null,
    note: notes.join(NOTE_SEPARATOR) || null,
  };
}
