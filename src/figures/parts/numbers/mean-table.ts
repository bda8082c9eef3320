// What the tables of faults and of loads share.

import { counted } from '../../../common/counted.js';
import { groupBy } from '../../../common/group.js';
import { formatNoTrials, formatRowWarnings } from '../../../format/failed-runs.js';
import { plusMinus } from '../../../format/mean.js';
import { joinWithCommas } from '../../../format/phrases.js';
import type { Configuration } from '../../../results/derived/configurations.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { absenceText, type DrawnStatistic } from '../statistic.js';
import type { TableRow } from './numbers.js';

/** The number of trials that most rows have. The other rows state theirs in a footnote. */
export function commonestTrialCount(means: readonly ConfigurationSummary[]): number {
  const groups = [...groupBy(means.filter(isMeasured), ({ rows }) => rows.length)];
  const [largest] = groups.sort(([, a], [, b]) => b.length - a.length);
  return largest?.[0] ?? 0;
}

export function meanRow(
  mean: ConfigurationSummary,
  label: string,
  cells: string[],
  usualTrials: number,
): TableRow {
  if (!isMeasured(mean)) return { label: `${label}: ${formatNoTrials(mean)}`, cells: [] };
  const trials = mean.rows.length;
  return {
    label,
    cells,
    footnote: joinWithCommas(trials !== usualTrials && counted(trials, 'trial'), formatRowWarnings(mean)),
  };
}

export function absoluteCell(mean: ConfigurationSummary, statistic: DrawnStatistic): string {
  const estimate = mean.means[statistic];
  return estimate ? plusMinus(estimate) : absenceText(mean, statistic);
}

export function methodNote(means: readonly ConfigurationSummary[]): string {
  if (means.every(({ rows }) => rows.length <= 1))
    return 'Single trials, so there are no confidence intervals.';
  return `Means of ${counted(commonestTrialCount(means), 'trial')}, with 95% confidence intervals.`;
}

export function runIdsOf(
  all: readonly (Configuration & Partial<Pick<ConfigurationSummary, 'excluded'>>)[],
): string[] {
  const runs = all.flatMap(({ trials, excluded = [] }) => [...trials, ...excluded.map(({ run }) => run)]);
  return runs.map(({ run_id }) => run_id);
}
