// What changes how a point of a curve reads, and the marker that says so.

import { formatFailedRequests } from '../../../format/failed-runs.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { NOTES } from '../../../vocabulary/notes.js';
import { type DrawnStatistic, isUnbounded } from '../statistic.js';

/** The shapes are outlines: names of Vega's symbols, or SVG paths. */
export const WARNINGS = {
  newLeader: { label: 'Leader replaced', shape: 'circle' },
  failedRuns: { label: 'Runs failed', shape: 'M-1,-1L1,1M-1,1L1,-1' },
  failedRequests: { label: 'Requests failed', shape: 'triangle-up' },
  belowLimit: { label: 'Limit not reached', shape: 'triangle-down' },
  noFlush: { label: 'No flush to delay', shape: 'triangle-right' },
  unconfirmed: { label: 'Fault not confirmed', shape: 'diamond' },
  missing: { label: 'Not measured', shape: 'M-1,0L1,0' },
  outside: { label: 'Beyond the axis', shape: 'square' },
} as const;

export type Warning = keyof typeof WARNINGS;

/** @param failovers the runs in which another node became the leader */
export function warningsOf(
  mean: ConfigurationSummary,
  failovers: readonly string[] = [],
  statistic?: DrawnStatistic,
): Warning[] {
  const hasNote = (text: string) => mean.notes.some((note) => note.startsWith(text));
  const warnings: Warning[] = [];
  if (hasNote(NOTES.leaderReplaced) || mean.rows.some(({ run_id }) => failovers.includes(run_id)))
    warnings.push('newLeader');
  if (countExcluded(mean, 'system') > 0) warnings.push('failedRuns');
  if (statistic && (formatFailedRequests(mean) || isUnbounded(mean, statistic)))
    warnings.push('failedRequests');
  if (hasNote(NOTES.belowLimit)) warnings.push('belowLimit');
  if (hasNote(NOTES.noFlush)) warnings.push('noFlush');
  if (!isMeasured(mean) && countExcluded(mean, 'unconfirmed') > 0) warnings.push('unconfirmed');
  return warnings;
}
