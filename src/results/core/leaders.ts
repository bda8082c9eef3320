import { SILENT_LEADER } from '../../vocabulary/events.js';
import { FAULT_KINDS, FAULTS, UNAVAILABILITY_FAULTS } from '../../vocabulary/faults.js';

/** A fault with a severity slows its node down. The node may then answer the watch too late, although it leads all the time. */
const SLOWING_FAULTS = FAULT_KINDS.filter((kind) => FAULTS[kind].unit !== null).map((kind) => `'${kind}'`);

/** SQL for whether the fault of a run hit a node of a system that has no leader. In any other system, a measured run records at least the first leader. */
export const LEADERLESS = `(target_role = 'node' AND source = 'measured' AND status <> 'failed' AND run_id NOT IN (SELECT run_id FROM events WHERE event = 'leader_changed'))`;

/**
 * SQL that tells from the events what became of the leader during the load, up to `return_at_s`. Times count from the first fault, or from the start:
 *
 * - `new_leader_s`: until another node than the old leader led. The old leader, seen again after a late answer, is no new leader.
 * - `failover_s`: the same, but 0 if the leader that was hit had handed over before its fault was recorded.
 * - `leader_lost_s`: until the time without a leader began that the new leader ended. Without a new leader, the first such time counts,
 *   unless the fault only slows a node and the leader came back. A leader that was only silent, and came back, was not lost, unless a
 *   fault kept a node from answering.
 */
export const LEADER_CHANGES_SQL = `
  WITH changes AS (
    SELECT run_id, node, detail, time_ns, coalesce(fault_ns, start_ns) AS from_ns
    FROM events JOIN load_times USING (run_id) JOIN runs USING (run_id)
    WHERE event = 'leader_changed' AND time_ns <= coalesce(start_ns + (return_at_s * 1e9)::BIGINT, end_ns)
  ), hit AS (
    SELECT run_id, arg_min(node, time_ns) AS hit_node FROM events JOIN runs USING (run_id)
    WHERE event = 'fault_injected' AND target_role = 'leader' GROUP BY run_id
  ), old_leaders AS (
    -- without a fault, the first leader may be seen just after the start
    SELECT run_id, coalesce(arg_max(node, time_ns) FILTER (time_ns <= from_ns), if(any_value(fault) = 'none', arg_min(node, time_ns), NULL)) AS seen_leader,
      coalesce(any_value(hit_node), seen_leader) AS old_leader
    FROM changes JOIN runs USING (run_id) LEFT JOIN hit USING (run_id) WHERE node IS NOT NULL GROUP BY run_id
  ), later AS (
    SELECT *, min(time_ns) FILTER (node IS NOT NULL AND node IS DISTINCT FROM old_leader) OVER (PARTITION BY run_id) AS elected_ns
    FROM changes LEFT JOIN old_leaders USING (run_id) WHERE time_ns > from_ns
  ), losses AS (
    SELECT run_id, from_ns, elected_ns, min(time_ns) FILTER (node IS NULL) AS first_lost_ns,
      min(time_ns) FILTER (node IS NULL AND (detail IS DISTINCT FROM '${SILENT_LEADER}' OR time_ns > coalesce(last_seen_ns, 0))) AS first_gone_ns,
      min(time_ns) FILTER (node IS NULL AND time_ns > coalesce(last_seen_ns, 0) AND time_ns <= coalesce(elected_ns, time_ns)) AS last_lost_ns
    FROM (
      SELECT *, max(time_ns) FILTER (node = old_leader AND time_ns < coalesce(elected_ns, time_ns + 1)) OVER (PARTITION BY run_id) AS last_seen_ns FROM later
    ) GROUP BY ALL
  )
  SELECT run_id, (elected_ns - from_ns) / 1e9 AS new_leader_s, if(seen_leader <> old_leader, 0, new_leader_s) AS failover_s,
    (CASE WHEN elected_ns IS NOT NULL OR fault IN (${SLOWING_FAULTS.join(', ')}) THEN last_lost_ns
      WHEN list_has_any(string_split(fault, '+'), ['${UNAVAILABILITY_FAULTS.join("', '")}']) THEN first_lost_ns
      ELSE first_gone_ns END - from_ns) / 1e9 AS leader_lost_s
  FROM runs LEFT JOIN old_leaders USING (run_id) LEFT JOIN losses USING (run_id)`;
