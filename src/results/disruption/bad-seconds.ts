import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { MIN_MISSING } from '../core/late-seconds.js';
import { byChance, HEALTHY, IN_TIME_S, MAX_LATE_SHARE } from './rules.js';

/**
 * A request that was due just before the fault can be hit by it, and a stated fault may have come a little earlier. So the second before
 * that of the fault counts with it, unless it is the only one. `from_second` is the first that counts.
 */
const PERIODS = `periods AS MATERIALIZED (
  SELECT run_id, start_ns, duration_s, workers, workload, arrivals IS NOT DISTINCT FROM 'open' AS is_open, fault_ns IS NOT NULL AS has_fault,
    (coalesce(fault_ns, start_ns) - start_ns) / 1e9 AS fault_s, greatest(floor(fault_s) - 1, least(floor(fault_s), 1), 0) AS from_second
  FROM runs JOIN load_times USING (run_id) WHERE status <> 'failed'
)`;

/**
 * `cells` has a row for the reads, and for the writes, of each second. `first_s` and `last_s` tell when its first and its last late request
 * were due. They are null if the requests are not stored.
 */
const CELLS = `late_requests AS MATERIALIZED (
  SELECT run_id, kind, (due_ns - start_ns) / 1e9 AS due_s, (done_ns - start_ns) / 1e9 AS done_s,
    -- a request that was only just late waited in a queue. Those behind it were in time, and yet waited as long
    if(outcome = 'ok' AND done_s - due_s < ${2 * IN_TIME_S}, due_s + ${IN_TIME_S}, due_s) AS hit_until_s,
    -- the end of the load came before this request could be late
    outcome <> 'ok' AND reason IS NOT DISTINCT FROM 'run_ended' AND due_s > duration_s - ${IN_TIME_S} AS is_cut_off
  FROM requests JOIN periods USING (run_id) WHERE outcome <> 'ok' OR done_ns - due_ns > ${IN_TIME_S * 1e9}
), cells AS MATERIALIZED (
  SELECT run_id, second, kind, offered - coalesce(cut_off, 0) AS n, offered - within_1s - coalesce(cut_off, 0) AS late, fail, served, first_s, last_s, hit_until_s
  FROM seconds JOIN periods USING (run_id) LEFT JOIN (
    SELECT run_id, floor(due_s)::INTEGER AS second, kind, count(*) FILTER (is_cut_off) AS cut_off,
      min(due_s) FILTER (NOT is_cut_off) AS first_s, max(due_s) FILTER (NOT is_cut_off) AS last_s, max(hit_until_s) FILTER (NOT is_cut_off) AS hit_until_s
    FROM late_requests GROUP BY ALL
  ) USING (run_id, second, kind) WHERE second < duration_s
)`;

/**
 * `usual` is the share of late requests before the fault. Seconds in which most failed are no measure of that, unless there are no others.
 * Slow first requests are no sickness if a good second follows them.
 */
const BEFORE = `before AS MATERIALIZED (
  SELECT run_id, kind, coalesce(sum(late) FILTER (is_usual) / sum(n) FILTER (is_usual), sum(late) / sum(n)) AS usual, sum(n) AS n_before,
    sum(late) FILTER (age <= ${HEALTHY.seconds}) > ${byChance(`sum(n) FILTER (age <= ${HEALTHY.seconds})`, HEALTHY.maxLateShare, 2.5)}
      AND NOT bool_or(age = 1 AND late = 0 AND n >= 5) AS is_sick,
    sum(n - late) FILTER (age <= ${HEALTHY.seconds}) > 0 AS is_served
  FROM (
    SELECT *, late_in_second < 5 OR late_in_second <= n_in_second / 2 AS is_usual, dense_rank() OVER (PARTITION BY run_id ORDER BY second DESC) AS age
    FROM (
      SELECT *, sum(late) OVER each_second AS late_in_second, sum(n) OVER each_second AS n_in_second FROM cells JOIN periods USING (run_id)
      WHERE second + 1 <= fault_s + 0.1 AND n > 0 WINDOW each_second AS (PARTITION BY run_id, second)
    ) WHERE second < from_second OR late_in_second <= ${HEALTHY.maxLateShare} * n_in_second
  ) GROUP BY run_id, kind
), since AS MATERIALIZED (
  SELECT cells.*, coalesce(usual, 0) AS usual, coalesce(n_before, 1) AS n_before
  FROM cells JOIN periods USING (run_id) LEFT JOIN before USING (run_id, kind)
  -- requests that mostly failed even before the fault, such as the writes of the 2022 benchmark, tell nothing of it
  WHERE second >= from_second AND coalesce(usual, 0) <= 0.5
)`;

/** Returns SQL for whether `late` of `n` requests are more than the rule allows, and than the errors before the fault explain. */
export const isTooLate = (late: string, n: string, deviations: number): string =>
  `${late} > 1e-9 + least(${n} * (1 + usual) / 2,
    ${n} * (usual + ${MAX_LATE_SHARE}) + ${deviations} * sqrt(${n} * usual * (1 - usual) * (1 + ${n} / n_before)))`;

/**
 * The seconds in which requests are missing, because the load waited or had stopped, and the share of the load that is missing:
 * - a worker of a closed loop waits for a late answer;
 * - a closed loop has had no success of a kind since a late request. A refused request only counts if more of its kind follow;
 * - no request was due for so long that the load must have stopped, as pgbench does when it loses its connection.
 */
const WAITS = `waits AS MATERIALIZED (
  SELECT run_id, second, kind, max(share) AS share, max(until_s) AS until_s FROM (
    SELECT run_id, second, kind, least(1, count(*) / any_value(workers)) AS share, max(done_s) AS until_s FROM (
      SELECT run_id, kind, workers, done_s, unnest(range(floor(due_s)::BIGINT, ceil(least(done_s, duration_s))::BIGINT)) AS second
      FROM late_requests JOIN periods USING (run_id) WHERE NOT is_open AND workers > 0 AND done_s - due_s > ${IN_TIME_S} AND due_s >= from_second
    ) GROUP BY run_id, second, kind
    UNION ALL
    SELECT run_id, unnest(range(second + 1, ceil(coalesce(next_second, duration_s))::BIGINT)), kind, 1, NULL FROM (
      SELECT *, lead(second) OVER (PARTITION BY run_id, kind ORDER BY second) AS next_second FROM since JOIN periods USING (run_id) WHERE NOT is_open
    ) WHERE late > if(next_second IS NULL, fail, 0) AND (first_s IS NULL OR late = n OR (next_second IS NULL AND late > fail))
    UNION ALL
    SELECT run_id, unnest(range(greatest(second + 1, from_second::BIGINT), ceil(next_s)::BIGINT)), NULL, 1, NULL FROM (
      SELECT *, lead(second::DOUBLE, 1, floor(duration_s)) OVER (run ORDER BY second) AS next_s, sum(n) OVER run / (max(second) OVER run + 1) AS per_s
      FROM (
        SELECT run_id, second, sum(n) AS n FROM cells WHERE n > 0 GROUP BY ALL
        -- a load that is still connecting when the fault comes has no row before its silence
        UNION ALL SELECT run_id, -1, 0 FROM periods WHERE has_fault
      ) JOIN periods USING (run_id) WHERE NOT is_open OR workload = '${OWN_WORKLOAD}' WINDOW run AS (PARTITION BY run_id)
    ) WHERE next_s - second - 1 >= greatest(1, ${MIN_MISSING} / per_s)
  ) WHERE share > ${MAX_LATE_SHARE} GROUP BY ALL
)`;

/** Common table expressions that end with `bad_seconds`: the seconds from the fault on in which reads or writes were disrupted. */
export const BAD_SECONDS_SQL = `${PERIODS}, ${CELLS}, ${BEFORE}, ${WAITS}, bad_cells AS MATERIALIZED (
  FROM since WHERE late > 0 AND ${isTooLate('late', 'n', 2.5)}
), bad_seconds AS MATERIALIZED (
  SELECT run_id, second, max(share) AS share, min(first_s) AS first_s, max(last_s) AS last_s, arg_max(kind, last_s) AS last_kind,
    max(until_s) AS until_s, bool_or(is_wait) AS has_wait, bool_or(is_wait AND until_s IS NULL) AS is_silent
  FROM (
    SELECT run_id, second, kind, late / n AS share, first_s, last_s, hit_until_s AS until_s, false AS is_wait FROM bad_cells
    UNION ALL SELECT run_id, second, kind, share, NULL, NULL, until_s, true FROM waits
    -- the few requests that began a wait do not make their second bad, but tell when it began
    UNION ALL SELECT run_id, second, kind, late / n, first_s, last_s, NULL, false FROM since
    WHERE late > 0 AND (run_id, second + 1) IN (SELECT (run_id, second::INTEGER) FROM waits)
  ) GROUP BY ALL
)`;
