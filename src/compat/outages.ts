import jstat from 'jstat';
import { groupBy } from '../common/group.js';
import { naturalOrder } from '../common/natural-order.js';
import type { Row, RowOf } from '../dataset/schema.js';
import { MissingData, type Queryable } from '../results/core/query.js';
import { USABLE } from '../results/core/run-filters.js';
import { type Waits, waitsOf, waitUntil } from '../results/core/waits.js';
import type { FORMER_RESULTS } from './former-results.js';

export type OutageTrial = Omit<RowOf<typeof FORMER_RESULTS.outages>, 'definition'> &
  Row<'runs'> & {
    /** Whether the node returned before the end of the workload. */
    lifted: boolean;
  };

/** A median in s. @deprecated A median can fall between groups of short and long waits. {@link Waits.humps} has these groups */
export interface Median {
  readonly value: number;
  readonly low: null;
  readonly high: null;
}

/** The trials in which a node was lost in the same way. */
export interface OutageGroup
  extends Omit<OutageTrial, 'run_id' | 'trial' | keyof RowOf<typeof FORMER_RESULTS.outages>> {
  trials: OutageTrial[];
  /** The time until operations succeeded again. It is censored if the fault was lifted or the run ended first. */
  outage: Waits & Median;
  /** The time until there was a new leader. It is censored like `outage`, and also if no leader was observed. */
  new_leader: Waits & Median;
  /** @deprecated use `longest_gap_s` of each trial */
  longest_gap: Median;
}

/**
 * Groups the outages of the 2022 benchmark by scenario and Debian release, like version 0.1.0. If the trials of a group differ in campaign
 * or workload, only those of the most frequent combination are kept.
 */
export async function outages(data: Queryable, role = 'leader'): Promise<OutageGroup[]> {
  const all = await data.query<OutageTrial>(
    `SELECT * EXCLUDE (definition), coalesce(lift_at_s < duration_s, false) AS lifted FROM outages JOIN runs USING (run_id)
     WHERE ${USABLE} AND target_role = $role ORDER BY scenario, debian_release, trial, run_id`,
    { role },
  );
  const comparableTrials = largestGroup(all, (t) => [t.source, t.runtime]);
  if (comparableTrials.length === 0)
    throw new MissingData(`no usable run of the 2022 benchmark in which the ${role} was lost`);
  const groups = groupBy(comparableTrials, (t) =>
    [t.scenario, t.fault, t.severity, t.debian_release, t.dqlite_version].join('\n'),
  );
  return [...groups.values()]
    .map((group) => largestGroup(group, (t) => [t.campaign, t.workload]))
    .map((trials) => ({
      ...trials[0]!,
      trials,
      outage: withMedian(trials.map(outageOf)),
      new_leader: withMedian(trials.map(newLeaderOf)),
      longest_gap: median(trials.map((trial) => trial.longest_gap_s)),
    }))
    .sort(
      (a, b) =>
        a.fault.localeCompare(b.fault, 'en') ||
        Number(a.lifted) - Number(b.lifted) ||
        naturalOrder(a.dqlite_version ?? '', b.dqlite_version ?? ''),
    );
}

function outageOf({ outage_s, recovered, lift_s }: OutageTrial) {
  return waitUntil(recovered ? outage_s : null, lift_s ?? (recovered ? null : outage_s));
}

/** Returns the time until there was a new leader. If none was observed, it is censored at the lift or at the end of the outage. */
function newLeaderOf({ new_leader_s, lift_s, outage_s }: OutageTrial) {
  return waitUntil(new_leader_s, lift_s ?? (new_leader_s === null ? outage_s : null));
}

function withMedian(waits: Waits['waits']): Waits & Median {
  return { ...waitsOf(waits), ...median(waits.map(({ time }) => time)) };
}

function median(values: readonly number[]): Median {
  return { value: jstat.median(values), low: null, high: null };
}

function largestGroup(all: readonly OutageTrial[], keyOf: (trial: OutageTrial) => unknown[]): OutageTrial[] {
  const groups = groupBy(all, (trial) => keyOf(trial).join('\n'));
  return [...groups.values()].reduce((a, b) => (b.length > a.length ? b : a), []);
}
