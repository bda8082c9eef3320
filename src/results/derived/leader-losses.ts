import { faultDescription } from '../../vocabulary/faults.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { cached, MissingData } from '../core/query.js';
import { isStated } from '../core/run-filters.js';
import { type Wait, waitUntil } from '../core/waits.js';
import type { Configuration } from './configurations.js';
import { requestConfigurations } from './counted-runs.js';

/** How long a trial took to recover from the loss of its leader, in s from the fault. */
export interface TrialRecovery {
  run: string;
  /** How long the leader went on leading, or acknowledging writes, after the fault. 0 for a fault such as a crash, which ends both at once. */
  leader_survived_s: number;
  /** Null if nobody watched who led. */
  newLeader: Wait | null;
  /**
   * Until the first successful write, however slow. If no write was due after the fault, a read counts instead. In older datasets, this
   * wait lasts until any request succeeded.
   */
  firstWrite: Wait;
  /** `back_s` of the table `impact`, or until the end of the load if service was not back. Null if the disruption is not measured. */
  back: Wait | null;
}

/** A configuration whose fault took the leader away, with the recovery of each trial. */
export interface LeaderLoss extends Configuration {
  recovered: TrialRecovery[];
}

/** Times are in s since the fault. */
type RecoveryRow = Record<'leader_lost_s' | 'failover_s' | 'write_s' | 'read_s', number | null> & {
  run_id: string;
  has_writes: boolean;
  leader_survived_s: number;
  /** When the fault was lifted, or else when the workload ended. */
  fault_end_s: number | null;
  /** Until when a leader that was replaced later went on acknowledging writes. Null if it did not. */
  old_leader_wrote_s: number | null;
  /** Until service was back, or else until the load ended. */
  back_s: number | null;
  is_back: boolean;
};

/** The observer may see a new leader this much later than its clients do. */
const MAX_OBSERVER_LAG_S = 1;

/** Whether a fault always leaves the cluster without a leader. Throughput then mostly depends on how long the fault lasts. */
export function causesLeaderLoss({
  fault,
  target_role,
}: Pick<Configuration, 'fault' | 'target_role'>): boolean {
  return target_role === 'leader' && takesNodeAway(fault);
}

/** Whether a fault is the loss of the leader, or of a node if the system has no leader. */
export function losesLeaderOrPeer(one: Pick<Configuration, 'fault' | 'target_role' | 'leaderless'>): boolean {
  return causesLeaderLoss(one) || (one.leaderless && takesNodeAway(one.fault));
}

export function takesNodeAway(fault: string): boolean {
  return fault.split('+').some((kind) => faultDescription(kind)?.unavailable);
}

/**
 * SQL for the time from the fault until reads, or writes, succeeded again. Usually, this is the time of the first success.
 * However, a faulty leader may still answer for a while before it is lost. If so, the wait lasts until the end of the last second in which
 * no request was served in time, or until the end of an outage that began before the new leader led.
 * A write that succeeded well before the failover was one of the old leader, so it does not end the wait if writes stopped afterwards.
 * A closed loop sends nothing while it waits, so it may have no such second. Its wait lasts at least until the outage ends (`outage_s`).
 * So does that of an own load, whose requests may be of no known kind, and whose fault may have come a little later than stated.
 */
function firstSuccessSql(kind: 'read' | 'write'): string {
  const closedLoopWait = "if(arrivals = 'open', NULL, outage_s)";
  const handoverWait = 'if(outage_s - longest_gap_s <= new_leader_s, outage_s, NULL)';
  return `CASE WHEN longest_wait_s IS NULL OR workload = '${OWN_WORKLOAD}' THEN if(recovered, outage_s, NULL) -- older datasets have only outage_s
     WHEN ${kind === 'write'} AND has_old_writes AND writes_unserved_s > 0 THEN greatest(writes_unserved_s, failover_s, ${handoverWait})
     WHEN first_${kind}_s < coalesce(leader_lost_s, ${closedLoopWait}) THEN greatest(first_${kind}_s, ${kind}s_unserved_s, ${closedLoopWait}, ${handoverWait})
     WHEN first_${kind}_s < new_leader_s THEN greatest(first_${kind}_s, ${handoverWait})
     ELSE first_${kind}_s END AS ${kind}_s`;
}

/**
 * The faults that took the leader away before the lift, in at least one trial.
 * @throws MissingData if there are none
 */
export const leaderLosses = cached(async (data): Promise<LeaderLoss[]> => {
  const rows = await data.query<RecoveryRow>(
    `WITH due_seconds AS (
       SELECT run_id, kind, within_1s = 0 AS is_unserved, second + 1 - (fault_ns - start_ns) / 1e9 AS end_s
       FROM seconds JOIN load_times USING (run_id) WHERE offered > 0
     ), unserved AS (
       SELECT run_id, max(end_s) FILTER (is_unserved AND kind = 'read') AS reads_unserved_s,
         max(end_s) FILTER (is_unserved AND kind = 'write') AS writes_unserved_s, bool_or(kind = 'write' AND end_s > 0) AS has_writes,
         -- the last write was served in the second before the first one without any
         min(end_s) FILTER (is_unserved AND kind = 'write' AND end_s > 0) - 2 AS writes_served_s
       FROM due_seconds GROUP BY run_id
     )
     SELECT run_id, coalesce(lift_s, until_s, if(recovered, NULL, outage_s)) AS fault_end_s, leader_lost_s,
       failover_s, ${firstSuccessSql('write')}, ${firstSuccessSql('read')},
       if(disruption_s IS NULL, NULL, coalesce(back_s, return_at_s - inject_at_s, until_s)) AS back_s, back_s IS NOT NULL AS is_back, has_writes, coalesce(leader_lost_s, 0) AS leader_survived_s,
       if(has_old_writes, greatest(0, least(failover_s, coalesce(writes_served_s, if(disruption_s = 0, failover_s, back_s - disruption_s), 0))), NULL) AS old_leader_wrote_s
     -- if the leader was lost after the lift, the fault did not cause the loss
     FROM (
       SELECT *, arrivals = 'open' AND first_write_s < failover_s - ${MAX_OBSERVER_LAG_S} AS has_old_writes
       FROM (SELECT * EXCLUDE (back_s) REPLACE (if(leader_lost_s > lift_s, NULL, leader_lost_s) AS leader_lost_s) FROM recovery)
         JOIN runs USING (run_id) LEFT JOIN (SELECT run_id, failover_s, disruption_s, back_s FROM impact) USING (run_id)
     ) LEFT JOIN unserved USING (run_id)
     WHERE target_role = 'leader'`,
  );
  const byRun = new Map(rows.map((row) => [row.run_id, row]));
  const allLosses = (await requestConfigurations(data)).flatMap((one): LeaderLoss[] => {
    const trialRows = one.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    const isLeaderLost = causesLeaderLoss(one) || trialRows.some((row) => row.leader_lost_s !== null);
    if (!isLeaderLost || trialRows.length === 0) return [];
    const recovered = trialRows.map((row): TrialRecovery => {
      // after writing its keys, the 2022 benchmark sends nothing but reads, so reads stand in if no write was due after the fault
      const firstWrite = waitUntil(row.write_s ?? (row.has_writes ? null : row.read_s), row.fault_end_s);
      return {
        run: row.run_id,
        leader_survived_s: causesLeaderLoss(one) ? (row.old_leader_wrote_s ?? 0) : row.leader_survived_s,
        newLeader:
          isStated(one) && row.failover_s === null ? null : waitUntil(row.failover_s, row.fault_end_s),
        firstWrite,
        back: row.back_s === null ? null : { time: row.back_s, censored: !row.is_back },
      };
    });
    return [{ ...one, recovered }];
  });
  if (allLosses.length === 0)
    throw new MissingData('no usable run in which the leader is known to have been lost');
  return allLosses;
});
