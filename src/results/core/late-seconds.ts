import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';

/** A load may be so light that seconds pass without a request. It has only stopped if about this many are missing in a row. */
export const MIN_MISSING = 10;
/** A load that has paused so often before its fault, as one that sends batches does, has not stopped if it pauses as long again. */
export const MIN_HABIT = 3;

/**
 * SQL for the seconds in which an own load had stopped, as pgbench does when it loses its connection. Its file has no rows for that time.
 * The second before and the second after are included, because they lack a part of their `usual` number of requests.
 * It reads a table `due`, with `run_id`, `second` and `offered` for each second in which a request was due.
 */
export const stoppedSecondsSql = (allowsHabit = false): string => `
  SELECT DISTINCT run_id, usual, unnest(range(second, ceil(next_s)::BIGINT + 1))::INTEGER AS second FROM (
    SELECT run_id, second, lead(second::DOUBLE, 1, duration_s) OVER (run ORDER BY second) AS next_s, median(offered) OVER run AS usual,
      sum(offered) OVER run / (max(second) OVER run + 1) AS per_s, inject_at_s
    -- a load that is still connecting when the fault comes has no row before its silence, so the second -1 stands in
    FROM (FROM due UNION ALL BY NAME SELECT DISTINCT run_id, -1 AS second FROM due) JOIN runs USING (run_id)
    WHERE workload = '${OWN_WORKLOAD}' AND arrivals = 'open' AND (second >= 0 OR fault <> '${NO_FAULT}') WINDOW run AS (PARTITION BY run_id)
  ) QUALIFY next_s - second - 1 >= greatest(1, ${MIN_MISSING} / per_s,
    1 + (max(next_s - second - 1, ${MIN_HABIT}) FILTER (${allowsHabit} AND second >= 0 AND next_s <= inject_at_s) OVER (PARTITION BY run_id))[${MIN_HABIT}])`;

/**
 * SQL for the seconds of each run from its first fault on, with the share of their requests that were not served in time (`late_share`).
 * `fault_s` is when the fault came. A second stands for the `length_s` until the next one in which a request was due.
 */
export const LATE_SECONDS_SQL = `
  WITH due AS (
    SELECT run_id, second, sum(offered) AS offered, sum(ok) AS ok, sum(within_1s) AS in_time,
      sum(unknown) FILTER (kind = 'write') AS unknown_writes, sum(unknown) FILTER (kind = '${ANY_REQUEST}') AS unknown_requests
    FROM seconds WHERE offered > 0 GROUP BY run_id, second
  )
  SELECT run_id, second, fault_s, duration_s, coalesce(second >= return_at_s, false) AS is_return, coalesce(offered, 0) AS offered, coalesce(ok, 0) AS ok, unknown_writes, unknown_requests,
    1 - coalesce(in_time, 0) / greatest(due.offered, usual) AS late_share,
    lead(second::DOUBLE, 1, duration_s) OVER (PARTITION BY run_id ORDER BY second) - second AS length_s
  FROM due FULL JOIN (${stoppedSecondsSql(true)}) USING (run_id, second) JOIN (
    SELECT run_id, duration_s, return_at_s, (coalesce(fault_ns, start_ns) - start_ns) / 1e9 AS fault_s FROM runs JOIN load_times USING (run_id)
  ) USING (run_id)
  WHERE second + 1 > fault_s AND second < duration_s`;
