import { FILLING_WORKLOAD, OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { MIN_MISSING } from '../core/late-seconds.js';
import { MAX_LATE_SHARE } from '../outage/rules.js';

/** What counts that share no rule with the disruption say of a run. */
export interface PlainCounts {
  /** The longest time without a read, or without a write, that succeeded in time, and which of them that was. */
  counted_gap_s: number | null;
  counted_kind: string | null;
  /** A disruption that is shorter than this disagrees with that time. */
  least_by_gap_s: number | null;
  /** The same for the downtime. */
  least_by_downtime_s: number | null;
  /** The same for `longest_gap_s`, which also shows pauses of less than a second. The time after which a request is late is not yet subtracted. */
  least_by_silence_s: number | null;
  /** For how long after the fault the file of an own load lacks a third of its rows, as if its tool had only recorded the answered requests. */
  thin_s: number | null;
}

/** Whole seconds are off by up to one at each edge. */
export const EDGES_S = 2;
/** A kind of request must have worked in these last seconds before the fault. */
const RECENT_S = 4;
const END_S = 'coalesce(return_at_s, runs.duration_s)';

/** SQL for `run_id` and `PlainCounts`. A load also pauses by chance or by design, so each bound allows for its rate and for a pause as before the fault on each side. */
export const PLAIN_COUNTS_SQL = `
  WITH counted AS (
    SELECT run_id, kind, second, offered, within_1s AS in_time, ${END_S} AS duration_s, (coalesce(fault_ns, start_ns) - start_ns) / 1e9 AS fault_s
    FROM seconds JOIN runs USING (run_id) JOIN load_times USING (run_id)
    -- the writes of the 2022 benchmark end when the store is full
    WHERE second < ${END_S} AND NOT (workload = '${FILLING_WORKLOAD}' AND kind = 'write')
  ), kinds AS (
    SELECT run_id, kind, sum(offered) / any_value(duration_s) AS per_s, any_value(duration_s - fault_s) AS after_s,
      sum(in_time) FILTER (is_recent) / nullif(sum(offered) FILTER (is_recent), 0) AS in_time_before
    FROM (SELECT *, second + 1 <= fault_s AND second >= fault_s - ${RECENT_S} AS is_recent FROM counted) GROUP BY ALL HAVING in_time_before > 0
  ), gaps AS (
    SELECT run_id, kind, coalesce(max(next_s - second - 1) FILTER (next_s > fault_s), 0) AS gap_s,
      coalesce(max(next_s - second - 1) FILTER (next_s <= fault_s AND was_idle), 0) AS pause_s
    FROM (
      SELECT *, lead(second::DOUBLE, 1, duration_s) OVER own AS next_s, lead(sent_before) OVER own = sent_before + offered AS was_idle
      FROM (SELECT *, sum(offered) OVER (PARTITION BY run_id, kind ORDER BY second) - offered AS sent_before FROM counted)
      WHERE in_time > 0 WINDOW own AS (PARTITION BY run_id, kind ORDER BY second)
    ) GROUP BY ALL
  ), own AS (
    SELECT run_id, arrivals FROM runs WHERE workload = '${OWN_WORKLOAD}'
  ), latency AS (
    SELECT run_id, floor(time_s) AS second, min(p50_ms) AS usual_ms, max(p99_ms) AS high_ms
    FROM timelines JOIN own USING (run_id) WHERE arrivals = 'closed' GROUP BY ALL
  ), rates AS (
    SELECT run_id, second, fault_s, duration_s, due, min(due) FILTER (is_before) OVER run AS least_due,
      -- a closed loop sends less if its answers are slower, but by no more than they are
      greatest(1, high_ms / (min(usual_ms) FILTER (is_before) OVER run + 1e-6)) AS slower
    FROM (
      SELECT run_id, second, fault_s, duration_s, sum(offered) AS due, second + 1 <= fault_s AND second >= fault_s - 2 * ${RECENT_S} AS is_before
      FROM counted SEMI JOIN own USING (run_id) GROUP BY ALL
    ) LEFT JOIN latency USING (run_id, second) WINDOW run AS (PARTITION BY run_id)
  ), thinned AS (
    SELECT run_id, coalesce(min(second) FILTER (second > from_s AND NOT is_thin), any_value(duration_s)) - from_s AS thin_s FROM (
      SELECT *, due * slower < least_due * 2 / 3 AS is_thin, min(second) FILTER (is_thin) OVER (PARTITION BY run_id) AS from_s
      FROM rates WHERE second + 1 > fault_s AND least_due >= 2 * ${MIN_MISSING}
    ) WHERE from_s <= fault_s + ${RECENT_S} GROUP BY run_id, from_s
  ), bounds AS (
    SELECT *, gap_s - 2 * pause_s - ${EDGES_S} - ${MIN_MISSING} / per_s AS least_s FROM kinds JOIN gaps USING (run_id, kind)
  )
  SELECT run_id, arg_max(gap_s, least_s)::DOUBLE AS counted_gap_s, arg_max(kind, least_s) AS counted_kind, max(least_s)::DOUBLE AS least_by_gap_s,
    (any_value(downtime_s) - (1 - min(in_time_before) + ${MAX_LATE_SHARE}) * max(after_s) - ${EDGES_S})::DOUBLE AS least_by_downtime_s,
    (any_value(longest_gap_s) - min(if(pause_s > 0, 2 * pause_s + ${EDGES_S}, 0)) - 2 * ${MIN_MISSING} / sum(per_s))::DOUBLE AS least_by_silence_s,
    any_value(thin_s)::DOUBLE AS thin_s
  FROM bounds JOIN impact USING (run_id) LEFT JOIN thinned USING (run_id) GROUP BY run_id`;
