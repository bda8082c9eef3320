import { groupBy } from '../../common/group.js';
import { faultDescription } from '../../vocabulary/faults.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { cached, MissingData } from '../core/query.js';
import { isStated } from '../core/setting.js';
import { type Wait, waitUntil } from '../core/waits.js';
import { MIN_SERVED_SHARE } from '../recovery.js';
import { type Configuration, configurations } from './configurations.js';
import { trials } from './trials.js';

/** How long a trial took to recover from the loss of its leader, in s from the fault. */
export interface TrialRecovery {
  run: string;
  /** How long the leader went on leading after the fault. 0 for a fault such as a crash, which takes the leader away at once. */
  leader_survived_s: number;
  /** Null if nobody watched who led. */
  newLeader: Wait | null;
  /**
   * Until the first successful write, however slow. If no write was due after the fault, a read counts instead. In older datasets, this
   * wait and `read` both last until any request succeeded.
   */
  firstWrite: Wait;
  /** Until reads succeeded again. */
  read: Wait;
  /** Until 90 % of the requests succeeded within 1 s again. Null for a closed loop, which sends no requests while it waits. */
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
  /** A success after this time may be due to the lift. */
  cutoff_s: number;
  /** The number of degraded seconds. A second is degraded if less than 90 % of its requests are served in time, and good otherwise. */
  degraded_s: number | null;
  last_degraded_end_s: number | null;
};

/** Service is back after this many good seconds in a row. Later degraded seconds are ignored, because they also occur without a fault. */
const STABLE_S = 3;
/** Seconds that begin less than this before the lift or the end of the run are ignored, because the lift may cause their successes. */
const CUTOFF_MARGIN_S = 1.5;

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

function takesNodeAway(fault: string): boolean {
  return fault.split('+').some((kind) => faultDescription(kind)?.unavailable);
}

/**
 * SQL for the time from the fault until reads, or writes, succeeded again. Usually, this is the time of the first success.
 * However, a faulty leader may still answer for a while before it is lost. If so, the wait lasts until the end of the last second in which
 * no request was served in time, or until the end of an outage that began before the new leader led.
 * A closed loop sends nothing while it waits, so it may have no such second. Its wait lasts at least until the outage ends (`outage_s`).
 * So does that of an own load, whose requests may be of no known kind, and whose fault may have come a little later than stated.
 */
function firstSuccessSql(kind: 'read' | 'write'): string {
  const closedLoopWait = "if(arrivals = 'open', NULL, outage_s)";
  const handoverWait = 'if(outage_s - longest_gap_s <= new_leader_s, outage_s, NULL)';
  return `CASE WHEN longest_wait_s IS NULL OR workload = '${OWN_WORKLOAD}' THEN if(recovered, outage_s, NULL) -- older datasets have only outage_s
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
         max(end_s) FILTER (is_unserved AND kind = 'write') AS writes_unserved_s, bool_or(kind = 'write' AND end_s > 0) AS has_writes
       FROM due_seconds GROUP BY run_id
     )
     SELECT run_id, coalesce(lift_s, until_s, if(recovered, NULL, outage_s)) AS fault_end_s, leader_lost_s,
       failover_s, ${firstSuccessSql('write')}, ${firstSuccessSql('read')},
       least(lift_s, until_s) - ${CUTOFF_MARGIN_S} AS cutoff_s, back_s AS last_degraded_end_s, degraded_s, has_writes,
       coalesce(leader_lost_s, 0) AS leader_survived_s
     -- if the leader was lost after the lift, the fault did not cause the loss
     FROM (SELECT * REPLACE (if(leader_lost_s > lift_s, NULL, leader_lost_s) AS leader_lost_s) FROM recovery)
       JOIN runs USING (run_id) LEFT JOIN (SELECT run_id, failover_s FROM impact) USING (run_id) LEFT JOIN unserved USING (run_id)
     WHERE target_role = 'leader'`,
  );
  const degraded = await data.query<{ run_id: string; from_s: number }>(
    `SELECT run_id, second - (fault_ns - start_ns) / 1e9 AS from_s
     FROM seconds JOIN load_times USING (run_id) JOIN recovery USING (run_id)
     WHERE from_s > -1 AND from_s + ${CUTOFF_MARGIN_S} <= least(lift_s, until_s)
     GROUP BY ALL HAVING sum(within_1s) < ${MIN_SERVED_SHARE} * sum(offered) ORDER BY run_id, from_s`,
  );
  const byRun = new Map(rows.map((row) => [row.run_id, row]));
  const degradedByRun = groupBy(degraded, ({ run_id }) => run_id);
  const allLosses = configurations(await trials(data)).flatMap((one): LeaderLoss[] => {
    const trialRows = one.trials.flatMap(({ run_id }) => byRun.get(run_id) ?? []);
    const isLeaderLost = causesLeaderLoss(one) || trialRows.some((row) => row.leader_lost_s !== null);
    if (!isLeaderLost || trialRows.length === 0) return [];
    const recovered = trialRows.map((row): TrialRecovery => {
      // after writing its keys, the 2022 benchmark sends nothing but reads, so reads stand in if no write was due after the fault
      const firstWrite = waitUntil(row.write_s ?? (row.has_writes ? null : row.read_s), row.fault_end_s);
      return {
        run: row.run_id,
        leader_survived_s: causesLeaderLoss(one) ? 0 : row.leader_survived_s,
        newLeader:
          isStated(one) && row.failover_s === null ? null : waitUntil(row.failover_s, row.fault_end_s),
        firstWrite,
        read: waitUntil(row.read_s, row.fault_end_s),
        back: waitUntilBack(row, firstWrite, degradedByRun.get(row.run_id) ?? []),
      };
    });
    return [{ ...one, recovered }];
  });
  if (allLosses.length === 0)
    throw new MissingData('no usable run in which the leader is known to have been lost');
  return allLosses;
});

/** Returns the wait until service was back, which is the start of `STABLE_S` good seconds in a row, but not before the first write. */
function waitUntilBack(
  row: RecoveryRow,
  firstWrite: Wait,
  degraded: readonly { from_s: number }[],
): Wait | null {
  const { cutoff_s, last_degraded_end_s: endS, degraded_s } = row;
  if (degraded_s === null) return null;
  let { time } = firstWrite;
  // If the time until `endS` has fewer than `STABLE_S` good seconds in total, service cannot have been back before `endS`
  if (endS !== null && endS <= cutoff_s && endS - degraded_s < STABLE_S) time = Math.max(time, endS);
  else for (const { from_s } of degraded) if (from_s - time < STABLE_S) time = Math.max(time, from_s + 1);
  return { time, censored: firstWrite.censored || time > cutoff_s };
}
