import { groupBy } from '../../common/group.js';
import { faultDescription } from '../../vocabulary/faults.js';
import { cached, MissingData } from '../core/query.js';
import { type Wait, waitUntil } from '../core/waits.js';
import { MIN_SERVED_SHARE } from '../recovery.js';
import { type Configuration, configurations } from './configurations.js';
import { trials } from './trials.js';

/** How long a trial took to recover from the loss of its leader, in s from the fault. */
export interface TrialRecovery {
  run: string;
  /** How long the leader still served requests after the fault, in s. 0 if the fault always takes the leader away. */
  lost_s: number;
  newLeader: Wait;
  /**
   * Until writes succeeded again, or reads if no write was due after the fault. In older datasets, this wait and `read` both last until any
   * request succeeded again.
   */
  served: Wait;
  /** Until reads succeeded again. */
  read: Wait;
  /** Until 90 % of the requests succeeded within 1 s again. Null for a closed loop, which sends no requests while it waits. */
  back: Wait | null;
}

/** A configuration whose fault took the leader away, with the recovery of each trial. */
export interface LeaderLoss extends Configuration {
  recovered: TrialRecovery[];
}

/** Times of a run, in s from the fault. After `cutoff_s`, the lift may be what brings service back; see `CUTOFF_MARGIN_S`. */
type RecoveryRow = { run_id: string; cutoff_s: number; has_writes: boolean; lost_s: number } & Record<
  'ended_s' | 'leader_lost_s' | 'new_leader_s' | 'write_s' | 'read_s' | 'back_s' | 'degraded_s',
  number | null
>;

/** Service is back once it lasts this many seconds. Later degraded seconds are ignored, because they also occur without a fault. */
const STABLE_S = 3;
/** Seconds that begin less than this before the lift or the end of the run are ignored, because the lift may cause their successes. */
const CUTOFF_MARGIN_S = 1.5;

/** Whether a fault always leaves the cluster without a leader. Throughput then mostly depends on how long the fault lasts. */
export function causesLeaderLoss({
  fault,
  target_role,
}: Pick<Configuration, 'fault' | 'target_role'>): boolean {
  return target_role === 'leader' && fault.split('+').some((kind) => faultDescription(kind)?.unavailable);
}

/**
 * SQL for the time from the fault until reads, or writes, succeeded again. If the leader is lost only after a while, requests succeed at
 * first, so the time lasts until the end of the last second without a served request. A closed loop sends nothing while it waits, so its
 * wait is `outage_s`. Older datasets, which have no `longest_wait_s`, also fall back on `outage_s`.
 */
function firstSuccessSql(kind: 'read' | 'write'): string {
  const closedLoopWait = "if(arrivals = 'open', NULL, outage_s)";
  return `if(longest_wait_s IS NULL, if(recovered, outage_s, NULL),
     if(first_${kind}_s < coalesce(leader_lost_s, ${closedLoopWait}), greatest(first_${kind}_s, ${kind}s_unserved_s, ${closedLoopWait}), first_${kind}_s)) AS ${kind}_s`;
}

/**
 * The faults that took the leader away before the lift, in at least one trial.
 * @throws MissingData if there are none
 */
export const leaderLosses = cached(async (data): Promise<LeaderLoss[]> => {
  // a node that shuts down cleanly hands over leadership before the fault is recorded, so `new_leader_s` is 0 if another node already led
  const rows = await data.query<RecoveryRow>(
    `WITH leaders AS (
       SELECT run_id, arg_max(node, time_ns) AS leader FROM events JOIN load_times USING (run_id)
       WHERE event = 'leader_changed' AND node IS NOT NULL AND time_ns <= fault_ns GROUP BY run_id
     ), unserved_seconds AS (
       SELECT run_id, kind, second + 1 - (fault_ns - start_ns) / 1e9 AS end_s
       FROM seconds JOIN load_times USING (run_id) WHERE offered > 0 AND within_1s = 0
     ), unserved AS (
       SELECT run_id, max(end_s) FILTER (kind = 'read') AS reads_unserved_s, max(end_s) FILTER (kind = 'write') AS writes_unserved_s
       FROM unserved_seconds GROUP BY run_id
     )
     SELECT run_id, coalesce(lift_s, until_s, if(recovered, NULL, outage_s)) AS ended_s, leader_lost_s,
       if(NOT contains(target_node, leader), 0, new_leader_s) AS new_leader_s, ${firstSuccessSql('write')}, ${firstSuccessSql('read')},
       least(lift_s, until_s) - ${CUTOFF_MARGIN_S} AS cutoff_s, back_s, degraded_s,
       run_id IN (
         SELECT run_id FROM seconds JOIN load_times USING (run_id)
         WHERE kind = 'write' AND offered > 0 AND second + 1 > (fault_ns - start_ns) / 1e9
       ) AS has_writes,
       if(first_write_s < leader_lost_s, leader_lost_s, 0) AS lost_s
     -- if the leader was lost after the lift, the fault did not cause the loss
     FROM (SELECT * REPLACE (if(leader_lost_s > lift_s, NULL, leader_lost_s) AS leader_lost_s) FROM recovery)
       JOIN runs USING (run_id) LEFT JOIN leaders USING (run_id) LEFT JOIN unserved USING (run_id)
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
      const served = waitUntil(row.write_s ?? (row.has_writes ? null : row.read_s), row.ended_s);
      return {
        run: row.run_id,
        lost_s: causesLeaderLoss(one) ? 0 : row.lost_s,
        newLeader: waitUntil(row.new_leader_s, row.ended_s),
        served,
        read: waitUntil(row.read_s, row.ended_s),
        back: waitUntilBack(row, served, degradedByRun.get(row.run_id) ?? []),
      };
    });
    return [{ ...one, recovered }];
  });
  if (allLosses.length === 0) throw new MissingData('no usable run in which the leader was lost');
  return allLosses;
});

/**
 * Returns when service was back, but never a time before `served`. Usually, this is `back_s` of the table `recovery`. If a later
 * disturbance moved `back_s`, the time is the end of the last degraded second before `STABLE_S` seconds of service.
 */
function waitUntilBack(row: RecoveryRow, served: Wait, degraded: readonly { from_s: number }[]): Wait | null {
  const { cutoff_s, back_s, degraded_s } = row;
  if (degraded_s === null) return null;
  let { time } = served;
  if (back_s !== null && back_s <= cutoff_s && back_s - degraded_s < STABLE_S) time = Math.max(time, back_s);
  else for (const { from_s } of degraded) if (from_s - time < STABLE_S) time = Math.max(time, from_s + 1);
  return { time, censored: served.censored || time > cutoff_s };
}
