// The column `note` of `performance`.

import { sharesDisk } from '../../vocabulary/disks.js';
import { hasFlag } from '../../vocabulary/flags.js';
import { NOTES } from '../../vocabulary/notes.js';
import { FILLING_WORKLOAD, SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { isBelowLimit } from '../derived/counted-runs.js';
import { causesLeaderLoss } from '../derived/leader-losses.js';
import type { Trial } from '../derived/trials.js';
import type { SeriesSummary } from '../runs/series-summary.js';
import type { Measured } from './measured.js';

const MAX_LATE = 0.05;

/** Whether the leader was lost under load. The answer is then for how long requests failed, and no bar. */
export function hasOutage(
  one: Pick<Trial, 'fault' | 'target_role' | 'inject_at_s' | 'lifted' | 'source'>,
): boolean {
  const isBeforeLoad = one.source === 'imported' && (one.inject_at_s ?? 0) <= 0 && !one.lifted;
  return causesLeaderLoss(one) && !isBeforeLoad;
}

export function notesOfRun(run: Trial, row: Measured, series?: SeriesSummary): string[] {
  return [
    isBelowLimit(run) && NOTES.belowLimit,
    run.fault === 'disk-delay' && run.fault_confirmed === false && NOTES.noFlush,
    run.target_role === 'follower' && onlyReads(run) && NOTES.idle,
    dependsOnSharedDisk(run, row.kind) && NOTES.sharedDisk,
    hasOutage(run) && NOTES.outage,
    !hasOutage(run) && (row.late ?? 0) > MAX_LATE && NOTES.late,
    hasFlag(row, 'other_cpu') && NOTES.disturbed,
    hasFlag(row, 'load_behind') && NOTES.behind,
    lacksRows(row, series) && NOTES.missingRows,
  ].filter((note) => note !== false);
}

/**
 * A follower that slows down leaves its flushes to the other nodes, which can hide a loss or fake a gain. In a mixed
 * workload, the same workers also read.
 */
export function dependsOnSharedDisk(
  run: Pick<Trial, 'workload' | 'target_role' | 'runtime' | 'node_settings' | 'client_settings'>,
  kind: string | null,
): boolean {
  if (run.workload !== SLICED_WORKLOAD || run.target_role !== 'follower' || !sharesDisk(run)) return false;
  return kind === 'write' || JSON.parse(run.client_settings ?? '{}').mix?.write > 0;
}

/** The totals that a load tool printed also cover the time for which its series has no rows. */
function lacksRows(row: Measured, series: SeriesSummary | undefined): boolean {
  const ofKind = series?.kinds.find(({ kind }) => kind === row.kind);
  return ofKind !== undefined && ofKind.missing_s > 0 && (row.seconds ?? Infinity) <= ofKind.seconds;
}

function onlyReads({ workload, reads_per_s, writes_per_s }: Trial): boolean {
  return workload === FILLING_WORKLOAD || (reads_per_s > 0 && writes_per_s === 0);
}

/** `share` is the throughput in the last quarter of the time, over that in its first half. */
export function trendNote(share: number): string {
  if (share > 2) return 'throughput more than doubles during the run';
  return `throughput ${share < 1 ? 'falls' : 'rises'} by ${Math.round(100 * Math.abs(share - 1))} % during the run`;
}

/** The leader of dqlite and cowsql answers reads alone. In other systems, followers may confirm or serve them. */
export function readsOnlyFromLeader({ database }: Pick<Trial, 'database'>): boolean {
  return ['dqlite', 'cowsql'].includes(database ?? 'dqlite');
}

export function noteAppliesTo(run: Trial, note: string): boolean {
  return note !== NOTES.idle || readsOnlyFromLeader(run);
}
