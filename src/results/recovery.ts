import { boolean } from '../dataset/schema.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { OWN_WORKLOAD } from '../vocabulary/workloads.js';
import { SECONDS_FROM_FAULT, WAITS_AFTER_FAULT } from './core/after-fault.js';
import { GAPS } from './core/gaps.js';
import { stoppedSecondsSql } from './core/late-seconds.js';
import { amount, count, result } from './core/result.js';
import { SECONDS } from './seconds.js';

/** A second is degraded if less than this share of its requests is served in time. */
const MIN_SERVED_SHARE = 0.9;

const duration = <const N extends string>(name: N, about: string) => amount(`${name}?`, 's', about);

/**
 * How each run recovered. A time such as `new_leader_s` is null if the event never happened. The exceptions are `outage_s` and
 * `longest_gap_s`, which last until the end of the workload if no request succeeds again.
 */
export const recovery = result({
  name: 'recovery',
  version: 3,
  row: 'a run with a fault; all times are counted from the injection of the fault',
  key: [],
  columns: [
    duration('until_s', 'Time from the fault until the end of the workload'),
    duration('lift_s', 'Until the fault was lifted'),
    duration('leader_lost_s', 'Until the leader was lost; a leader that only answers late is not lost'),
    duration('new_leader_s', 'Until another node became the leader'),
    duration('first_read_s', 'Until the first success of a read that was due after the fault'),
    duration('first_write_s', 'Until the first success of a write that was due after the fault'),
    duration(
      'outage_s',
      'Time from the fault until the end of the first outage. Only outages of at least 0.25 s count. 0 if there is no outage. If no request succeeded again: until the end of the workload',
    ),
    boolean(
      'recovered?',
      'Whether the outage ended during the workload. For the rule by which service has recovered, see impact.recovered',
    ),
    duration('longest_gap_s', 'Longest time without a success after the fault; exact to 1 ms'),
    duration(
      'back_s',
      'From then on, in every second 90 % of the requests succeeded within 1 s. 0 if that was always so. Null if it never was, and for a closed loop. Outputs do not use it: impact.back_s has the rule by which service has recovered',
    ),
    duration('degraded_s', 'Number of seconds in which less than 90 % of the requests succeeded within 1 s'),
    duration('without_service_s', 'Number of seconds in which no request succeeded within 1 s'),
    duration(
      'longest_wait_s',
      'Longest latency of the requests that were due after the fault, or under way when it came',
    ),
    count('unknown_writes?', 'Number of writes that may or may not have happened'),
  ],
  digests: [GAPS, SECONDS, SECONDS_FROM_FAULT, WAITS_AFTER_FAULT],
  perRun: `
    WITH faulty AS (
      SELECT run_id, workload, start_ns, end_ns, fault_ns AS from_ns FROM runs JOIN load_times USING (run_id)
      WHERE fault <> '${NO_FAULT}' AND status <> 'failed' AND fault_ns IS NOT NULL
    ), lifts AS (
      SELECT run_id, min(time_ns) AS lift_ns FROM events JOIN faulty USING (run_id)
      WHERE event = 'fault_lifted' AND time_ns > from_ns AND time_ns <= end_ns GROUP BY run_id
    ), due AS (
      SELECT run_id, second, sum(offered)::BIGINT AS offered FROM digest_seconds JOIN faulty USING (run_id)
      WHERE workload = '${OWN_WORKLOAD}' AND offered > 0 GROUP BY run_id, second
    ), without_rows AS (
      -- a second in which an own load had stopped served nothing
      SELECT run_id, second, 1 AS offered, 0 AS in_time FROM (
        SELECT run_id, second - (from_ns - start_ns) // 1000000000 AS second, from_ns, end_ns FROM (${stoppedSecondsSql()}) JOIN faulty USING (run_id)
      ) ANTI JOIN digest_fault_seconds USING (run_id, second) WHERE second >= 0 AND from_ns + (second + 1) * 1000000000 <= end_ns
    ), degradation AS (
      SELECT run_id, max(second) AS last_second, max(second) FILTER (in_time < ${MIN_SERVED_SHARE} * offered) AS last_degraded,
        count(*) FILTER (in_time < ${MIN_SERVED_SHARE} * offered) AS degraded_s, count(*) FILTER (in_time = 0) AS without_service_s
      FROM (FROM digest_fault_seconds UNION ALL FROM without_rows) GROUP BY run_id
    )
    SELECT run_id, (end_ns - from_ns) / 1e9 AS until_s, (lift_ns - from_ns) / 1e9 AS lift_s, leader_lost_s,
      new_leader_s, read_ns / 1e9 AS first_read_s, write_ns / 1e9 AS first_write_s,
      coalesce(outage_end_ns - from_ns, 0) / 1e9 AS outage_s, outage_end_ns IS DISTINCT FROM end_ns AS recovered, longest_ns / 1e9 AS longest_gap_s,
      if(last_second IS NULL OR last_degraded = last_second, NULL, coalesce(last_degraded + 1, 0)) AS back_s, degraded_s, without_service_s,
      wait_ns / 1e9 AS longest_wait_s, unknown_writes
    FROM faulty JOIN digest_gaps USING (run_id) JOIN digest_waits USING (run_id) LEFT JOIN degradation USING (run_id)
      LEFT JOIN lifts USING (run_id) LEFT JOIN digest_leaders USING (run_id)`,
});
