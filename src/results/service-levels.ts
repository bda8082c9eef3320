import { NO_FAULT } from '../vocabulary/faults.js';
import { OWN_WORKLOAD } from '../vocabulary/workloads.js';
import type { Queryable } from './core/query.js';
import { amount, count, kind, result } from './core/result.js';
import { COUNTS_AS_TRIAL, SETTING_COLUMNS } from './core/setting.js';

const percentile = <const N extends string>(name: N, percent: number, since: string) =>
  amount(
    name,
    'ms',
    `${percent}th percentile of latency, from ${since}. Requests that did not succeed count as the slowest; null if the percentile falls on one of them`,
  );

/** SQL for the window of a run: the planned time of its fault, or the whole run if there is none. */
export const WINDOW =
  'coalesce(inject_at_s, 0) AS from_s, least(coalesce(lift_at_s, duration_s), duration_s) AS to_s';

export const TRIALS_WITH_WINDOW = `SELECT *, ${WINDOW} FROM runs WHERE ${COUNTS_AS_TRIAL}`;

/** A run without a fault is also measured in the window of a run with a fault, if all their settings are equal except those listed here. */
const MAY_DIFFER: readonly string[] = ['node_address', 'client_settings', 'node_settings'];
const HAS_SAME_SETTING = [...SETTING_COLUMNS.filter((name) => !MAY_DIFFER.includes(name)), 'workers']
  .map((name) => `faulty.${name} IS NOT DISTINCT FROM measured.${name}`)
  .join(' AND ');

/** A run that covers less than this share of a window is not measured there. */
const MIN_COVERAGE = 0.9;

/** SQL with a row for each run and each window of a fault in which the run is measured. */
const PLANNED_WINDOWS = `
  SELECT DISTINCT measured.run_id, faulty.from_s, faulty.to_s
  FROM (${TRIALS_WITH_WINDOW}) faulty JOIN (${TRIALS_WITH_WINDOW}) measured ON ${HAS_SAME_SETTING} AND faulty.fault <> '${NO_FAULT}' AND (measured.fault = '${NO_FAULT}' OR measured.run_id = faulty.run_id)
    AND least(measured.duration_s, faulty.to_s) - faulty.from_s >= ${MIN_COVERAGE} * (faulty.to_s - faulty.from_s)`;

/** Shorter windows have too few requests to compute a rate. A window planned as 1 s is accepted even if clients start a little late. */
const MIN_WINDOW_NS = 900_000_000;

/** Stands for the latency of a request that did not succeed. It is the largest BIGINT, so that such requests sort last. */
const NEVER = '9223372036854775807';
const toMs = (name: string) => `list_transform(${name}, ns -> nullif(ns, ${NEVER}) / 1e6)`;

/**
 * Throughput and latency of each run, for the whole run and for the window of the fault. A run without a fault is measured in the windows
 * of all faults that it is compared with.
 *
 * A closed loop needs two rules of its own:
 *
 * - The window begins once every worker has begun to read, because the 2022 benchmark, a closed loop, first writes its keys. If some
 *   workers read and others never do, the run has no row. This rule is not for an own load, whose workers may have different jobs.
 * - Latency includes requests that were due before the window, but still under way in it. Workers send nothing while they wait, so these
 *   requests may be the only ones that show an outage.
 */
export const serviceLevels = result({
  name: 'service_levels',
  version: 1,
  row: 'a window of a run, for reads or for writes',
  key: ['from_s', 'to_s', 'kind'],
  columns: [
    amount('from_s', 's', 'Planned start of the window, from the start of the workload'),
    amount('to_s', 's', 'Planned end of the window. 0 to duration_s is the whole run'),
    kind,
    amount('seconds', 's', 'Measured length of the window'),
    count('served', 'Successes that ended in the window, however late'),
    count('offered?', 'Requests that were due in the window'),
    count('ok?', 'Requests due in the window that succeeded, however late'),
    count('fail?', 'Requests due in the window that failed, and had no effect'),
    count('unknown?', 'Requests due in the window that may have had an effect or not'),
    count('dropped?', 'Requests due in the window that were never sent'),
    count('within_100ms?', 'Requests due in the window that succeeded within 100 ms of when they were due'),
    count('within_1s?', 'Requests due in the window that succeeded within 1 s of when they were due'),
    amount('mean_ms?', 'ms', 'Mean latency of the successes in the window; null if none, or not recorded'),
    percentile('p50_due_ms?', 50, 'when requests were due'),
    percentile('p99_due_ms?', 99, 'when requests were due'),
    percentile('p50_sent_ms?', 50, 'when requests were first sent'),
    percentile('p99_sent_ms?', 99, 'when requests were first sent'),
  ],
  perRun: `
    WITH planned AS (
      ${PLANNED_WINDOWS}
      UNION SELECT run_id, 0, duration_s FROM runs WHERE status <> 'failed'
    ), first_requests AS MATERIALIZED (
      SELECT run_id, client, kind, min(due_ns) AS due_ns FROM requests GROUP BY ALL
    ), first_reads AS (
      SELECT run_id, client, min(due_ns) FILTER (kind = 'read') AS first_ns FROM first_requests GROUP BY run_id, client
    ), reading AS (
      SELECT run_id, max(first_ns) AS reading_ns, count(first_ns) IN (0, count(*)) AS all_or_none_read FROM first_reads GROUP BY run_id
    ), starts AS (
      SELECT run_id, from_s, to_s, arrivals, arrivals IS NOT DISTINCT FROM 'open' AS is_open, start_ns, end_ns, workload = '${OWN_WORKLOAD}' AS is_own, reading_ns, all_or_none_read,
        if(fault = '${NO_FAULT}' OR from_s <> coalesce(inject_at_s, 0), start_ns + (from_s * 1e9)::BIGINT, fault_ns) AS planned_ns
      FROM planned JOIN runs USING (run_id) JOIN load_times USING (run_id) JOIN reading USING (run_id)
    ), bounds AS MATERIALIZED (
      SELECT run_id, from_s, to_s, arrivals, is_open, greatest(planned_ns, start_ns, if(is_open OR is_own, NULL, reading_ns)) AS from_ns,
        least(planned_ns + ((to_s - from_s) * 1e9)::BIGINT, end_ns) AS to_ns
      FROM starts WHERE is_open OR is_own OR all_or_none_read
    ), window_requests AS (
      SELECT run_id, from_s, to_s, kind, outcome, due_ns >= from_ns AS is_due, is_due OR NOT is_open AS has_latency,
        outcome = 'ok' AND done_ns >= from_ns AND done_ns < to_ns AS is_served,
        has_latency AND sent_ns IS NOT NULL AND arrivals IS NOT NULL AS has_sent_latency,
        if(outcome = 'ok', done_ns - due_ns, ${NEVER}) AS due_wait, if(outcome = 'ok', done_ns - sent_ns, ${NEVER}) AS sent_wait
      FROM requests JOIN bounds USING (run_id)
      WHERE due_ns < to_ns AND (due_ns >= from_ns OR done_ns >= from_ns)
    ), totals AS (
      SELECT run_id, from_s, to_s, kind, count(*) FILTER (is_served) AS served, count(*) FILTER (is_due) AS offered,
        ${['ok', 'fail', 'unknown', 'dropped'].map((one) => `count(*) FILTER (is_due AND outcome = '${one}') AS ${one}`).join(', ')},
        count(*) FILTER (is_due AND due_wait <= 100000000) AS within_100ms, count(*) FILTER (is_due AND due_wait <= 1000000000) AS within_1s,
        avg(due_wait) FILTER (is_served) / 1e6 AS mean_ms,
        quantile_disc(due_wait, [0.5, 0.99]) FILTER (has_latency) AS due_waits,
        quantile_disc(sent_wait, [0.5, 0.99]) FILTER (has_sent_latency) AS sent_waits
      FROM window_requests GROUP BY run_id, from_s, to_s, kind
    )
    SELECT run_id, from_s, to_s, kind, (to_ns - from_ns) / 1e9 AS seconds,
      ${['served', 'offered', 'ok', 'fail', 'unknown', 'dropped', 'within_100ms', 'within_1s'].map((name) => `coalesce(${name}, 0) AS ${name}`).join(', ')},
      mean_ms, ${toMs('due_waits')}[1] AS p50_due_ms, ${toMs('due_waits')}[2] AS p99_due_ms, ${toMs('sent_waits')}[1] AS p50_sent_ms, ${toMs('sent_waits')}[2] AS p99_sent_ms
    FROM bounds JOIN (SELECT DISTINCT run_id, kind FROM first_requests) USING (run_id) LEFT JOIN totals USING (run_id, from_s, to_s, kind)
    WHERE to_ns - from_ns >= ${MIN_WINDOW_NS}`,
});

/** Finds runs whose row for the window of a fault is missing and cannot be computed, because their requests are not stored. */
export async function runsMissingWindows(data: Queryable): Promise<string[]> {
  const rows = await data.query<{ run_id: string }>(
    `SELECT DISTINCT run_id FROM (${PLANNED_WINDOWS}) p
     WHERE run_id NOT IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts)
       AND NOT EXISTS (FROM service_levels s WHERE s.run_id = p.run_id AND s.from_s = p.from_s AND s.to_s = p.to_s)
     ORDER BY run_id`,
  );
  return rows.map(({ run_id }) => run_id);
}
