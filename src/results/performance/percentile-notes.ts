// The notes that concern only one percentile. Outputs add them where they show that percentile.

import {
  isFurtherPercentile,
  isPercentile,
  PERCENTILE_FACTS,
  type PercentileColumn,
} from '../../vocabulary/percentiles.js';
import type { ConfigurationSummary } from './summaries.js';
import type { Metric, PerformanceRow } from './table.js';

/** With fewer slower requests than this, single requests decide a percentile. */
const MIN_TAIL_REQUESTS = 10;

type Counts = Pick<PerformanceRow, 'seconds' | 'throughput_per_s' | 'failed_per_s'>;

function minRequests(column: PercentileColumn): number {
  return Math.round((100 * MIN_TAIL_REQUESTS) / PERCENTILE_FACTS[column].tailPercent);
}

/** False if the number of requests is not known. */
export function hasFewRequests(row: Counts, column: PercentileColumn): boolean {
  if (!row.seconds || row.throughput_per_s === null) return false;
  const requests = row.seconds * (row.throughput_per_s + (row.failed_per_s ?? 0));
  return Math.round(requests) < minRequests(column);
}

export function fewRequestsNote(column: PercentileColumn): string {
  const limit = minRequests(column).toLocaleString('en');
  return `the ${PERCENTILE_FACTS[column].name} is of fewer than ${limit} requests`;
}

/** Returns the notes on a metric that are not among the summary's own. */
export function percentileNotes({ rows, means, notes }: ConfigurationSummary, metric: Metric): string[] {
  const mean = means[metric];
  if (!isPercentile(metric) || !mean) return [];
  const inTrials = (note: string, count: number) =>
    count < rows.length ? `${note} in ${count} of ${rows.length} trials` : note;

  const found: string[] = [];
  const fewNote = fewRequestsNote(metric);
  const fewCount = rows.filter((row) => row[metric] !== null && hasFewRequests(row, metric)).length;
  if (fewCount > 0 && !notes.some((note) => note.startsWith(fewNote)))
    found.push(inTrials(fewNote, fewCount));
  if (isFurtherPercentile(metric) && mean.trials < rows.length)
    found.push(inTrials(`no ${metric}`, rows.length - mean.trials));
  return found;
}
