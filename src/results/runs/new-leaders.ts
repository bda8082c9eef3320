// The changes of leader during the load of each run.

import { groupBy } from '../../common/group.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { cached } from '../core/query.js';

/** A study only looks for its leader before and after a run, so it has no times. */
export interface NewLeader {
  node: string;
  /** From the start of the workload. */
  time_s: number | null;
  /** From the first fault, or from the start of a run that has none. Null before the fault. A handover, which is recorded when it is done, has 0. */
  after_s: number | null;
}

/** Has the runs in which a leader was seen. A leader that is seen again after a silence is not new. */
export const newLeadersByRun = cached(async (data): Promise<ReadonlyMap<string, NewLeader[]>> => {
  const sightings = await data.query<NewLeader & { run_id: string; is_new: boolean | null }>(
    `WITH hit AS (
       SELECT run_id, arg_min(node, time_ns) AS hit_leader FROM events JOIN runs USING (run_id)
       WHERE event = 'fault_injected' AND target_role = 'leader' GROUP BY run_id
     ), sightings AS (
       SELECT run_id, node, time_ns, lag(node) OVER (PARTITION BY run_id ORDER BY time_ns) AS seen_before
       FROM events WHERE event = 'leader_changed' AND node IS NOT NULL
     )
     SELECT run_id, node, (time_ns - start_ns) / 1e9 AS time_s,
       if(time_ns > fault_ns OR time_s >= coalesce(inject_at_s, 0), greatest(0, time_ns - coalesce(fault_ns, start_ns)) / 1e9, NULL) AS after_s,
       node <> coalesce(seen_before, if(time_ns > fault_ns, hit_leader, NULL))
         AND (workload = '${SLICED_WORKLOAD}' OR time_ns BETWEEN start_ns AND end_ns) AS is_new
     FROM sightings JOIN runs USING (run_id) LEFT JOIN hit USING (run_id) LEFT JOIN load_times USING (run_id)
     ORDER BY run_id, time_ns`,
  );
  const byRun = groupBy(sightings, ({ run_id }) => run_id);
  return new Map([...byRun].map(([runId, seen]) => [runId, seen.filter(({ is_new }) => is_new)]));
});
