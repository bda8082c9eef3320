import { NO_FAULT } from '../../vocabulary/faults.js';

/** SQL for the window of a run: the planned time of its fault, or the whole run if there is none. */
export const WINDOW =
  'coalesce(inject_at_s, 0) AS from_s, least(coalesce(lift_at_s, return_at_s, duration_s), duration_s) AS to_s';

/**
 * SQL for the planned window of each run with a fault, and `fault_end_ns`: until when the fault was certainly in effect, from the start of
 * the workload. A lift begins at its planned time, but `fault_lifted` is recorded when it is complete. A backlog can drain in between, so
 * the earlier time counts.
 */
export const FAULT_ENDS = `
  SELECT run_id, from_s, to_s, least(
      if(fault_ns - start_ns >= to_s * 1e9, NULL, (to_s * 1e9)::BIGINT),
      if(are_all_lifted AND lift_ns > fault_ns, lift_ns - start_ns, NULL),
      end_ns - start_ns
    ) AS fault_end_ns
  FROM (SELECT run_id, ${WINDOW} FROM runs WHERE fault <> '${NO_FAULT}') JOIN load_times USING (run_id) LEFT JOIN (
    SELECT run_id, count(*) FILTER (event = 'fault_lifted') >= count(*) FILTER (event = 'fault_injected') AS are_all_lifted
    FROM events GROUP BY run_id
  ) USING (run_id)`;
