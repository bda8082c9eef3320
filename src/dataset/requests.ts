import { ANY_REQUEST, CLIENT_READS, REQUEST_KINDS } from '../vocabulary/attempts.js';
import { SLICED_WORKLOAD } from '../vocabulary/workloads.js';
import type { Catalog } from './catalog.js';
import { literal } from './duck.js';
import { bigint, count, double, integer, nanoseconds, type TableDef, varchar } from './schema.js';

/** A view that unites the requests of the 2022 benchmark (the table `operations`) with those of the client (the table `attempts`). */
export const REQUESTS = {
  name: 'requests',
  file: 'requests.csv',
  row: 'a request with all its attempts',
  sortedBy: ['run_id', 'kind', 'client', 'number'],
  columns: [
    varchar('run_id', 'The run'),
    integer('client?', 'Number of the worker that sent it. A worker sends one request at a time'),
    bigint('number', 'Number of the request, unique for its run, kind and worker'),
    varchar('kind', 'read or write; request if that is not known', { oneOf: REQUEST_KINDS }),
    nanoseconds('due_ns?', 'When it was due; in a closed loop, when it was sent'),
    nanoseconds('sent_ns?', 'When it was first sent; null if it never was'),
    nanoseconds(
      'done_ns?',
      'When the successful attempt ended. If no attempt succeeded, when the last attempt ended, not counting attempts that timed out. Null if there is no such attempt, or if the time was not recorded',
    ),
    count('attempts', 'Number of attempts'),
    varchar(
      'outcome',
      'ok; fail: it did not happen; unknown: it may or may not have happened; dropped: it was never sent',
      { oneOf: ['ok', 'fail', 'unknown', 'dropped'] },
    ),
    varchar('reason?', 'Why it did not succeed: as in attempts.reason, or run_ended if the run ended first'),
    varchar('error_class?', 'The kind of error, as in operations.error_class'),
    double('due_s?', 'When it was due, since the start of the load; in a closed loop, when it was sent', {
      unit: 's',
    }),
    double('sent_s?', 'When it was first sent; null if it never was', { unit: 's' }),
    double(
      'latency_ms?',
      'Time from when it was due until it ended; null if not recorded. For a request that did not succeed, this can be too short, because attempts that timed out do not count',
      { unit: 'ms' },
    ),
  ],
} as const satisfies TableDef;

/**
 * `requests` for spreadsheets and pandas. The `…_ns` columns are left out, because these programs round large numbers. Missing text
 * becomes the word "none", because these programs would take a column for numeric if its first rows were empty.
 */
export const PACKED_REQUESTS: TableDef = {
  ...REQUESTS,
  sortedBy: ['run_id', 'due_s', 'kind', 'client', 'number'],
  columns: REQUESTS.columns
    .filter(({ name }) => !name.endsWith('_ns'))
    .map((column) => (column.type === 'VARCHAR' ? { ...column, optional: false } : column)),
};

export const PACKED_REQUESTS_SQL = `
  SELECT * EXCLUDE (due_ns, sent_ns, done_ns)
    REPLACE (coalesce(reason, 'none') AS reason, coalesce(error_class, 'none') AS error_class)
  FROM requests`;

/**
 * When the load and the fault of each run began and ended. If a run lacks these events, the load is taken to begin with the first
 * operation, and the fault at `inject_at_s`. Interleaved runs have no row, because their slices are not one span of time.
 */
export const LOAD_TIMES_SQL = `
  WITH event_times AS (
    SELECT run_id, min(time_ns) FILTER (event = 'workload_started') AS start_ns,
      min(time_ns) FILTER (event = 'fault_injected') AS fault_ns, max(time_ns) FILTER (event = 'fault_lifted') AS lift_ns
    FROM events GROUP BY run_id
  ), first_operations AS (
    SELECT run_id, min(start_ns) AS first_ns FROM operations
    WHERE run_id NOT IN (SELECT run_id FROM event_times WHERE start_ns IS NOT NULL) GROUP BY run_id
  ), run_times AS (
    SELECT run_id, coalesce(start_ns, first_ns) AS start_ns, fault_ns, lift_ns, duration_s, if(fault = 'none', NULL, inject_at_s) AS inject_at_s
    FROM runs LEFT JOIN event_times USING (run_id) LEFT JOIN first_operations USING (run_id)
    WHERE workload IS DISTINCT FROM '${SLICED_WORKLOAD}'
  )
  SELECT run_id, start_ns, start_ns + (duration_s * 1e9)::BIGINT AS end_ns,
    coalesce(fault_ns, start_ns + (inject_at_s * 1e9)::BIGINT) AS fault_ns, lift_ns
  FROM run_times WHERE start_ns IS NOT NULL`;

export const IS_READ = `op IN (${CLIENT_READS.map(literal).join(', ')})`;

const KIND_SQL = `CASE WHEN ${IS_READ} THEN 'read' WHEN op = '${ANY_REQUEST}' THEN op ELSE 'write' END`;

export const IS_SOLE_ATTEMPT = '(final AND attempt <= 1)';

/**
 * Combines the client's attempts into requests. A request is `ok` if any attempt is `ok`, and otherwise `unknown` if any attempt is
 * `unknown`. Requests with a single attempt skip the GROUP BY, which saves time.
 */
export const CLIENT_REQUESTS_SQL = `
  SELECT run_id, client, operation::BIGINT AS number, ${KIND_SQL} AS kind, intended_ns AS due_ns, sent_ns, done_ns,
    attempt::BIGINT AS attempts, outcome, reason
  FROM attempts WHERE ${IS_SOLE_ATTEMPT}
  UNION ALL
  SELECT run_id, any_value(client), operation, any_value(${KIND_SQL}),
    min(intended_ns), min(sent_ns), coalesce(min(done_ns) FILTER (outcome = 'ok'), max(done_ns)), max(attempt),
    CASE WHEN bool_or(outcome = 'ok') THEN 'ok' WHEN bool_or(outcome = 'unknown') THEN 'unknown'
      WHEN bool_or(outcome = 'fail') THEN 'fail' ELSE 'dropped' END AS request_outcome,
    if(request_outcome = 'ok', NULL, coalesce(any_value(reason) FILTER (outcome = 'unknown'), any_value(reason) FILTER (final)))
  FROM attempts WHERE NOT ${IS_SOLE_ATTEMPT} GROUP BY run_id, operation`;

export const BENCHMARK_OUTCOME_SQL = `
  if(outcome IN ('ok', 'fail'), outcome, 'unknown') AS outcome,
  CASE WHEN outcome = 'censored' THEN 'run_ended' WHEN error_class IN ('locked', 'checkpoint') THEN 'busy'
    WHEN error_class = 'no_leader' THEN 'unconnected' WHEN error_class IS NOT NULL THEN 'lost' END AS reason`;

export const BENCHMARK_REQUESTS_SQL = `
  SELECT run_id, worker AS client, seq::BIGINT AS number, if(op = 'query', 'read', 'write') AS kind,
    start_ns AS due_ns, start_ns AS sent_ns, start_ns + latency_ns AS done_ns, 1::BIGINT AS attempts,
    ${BENCHMARK_OUTCOME_SQL}, error_class
  FROM operations`;

/** All requests that were due during the load. */
const ALL_REQUESTS_SQL = `${BENCHMARK_REQUESTS_SQL}
  UNION ALL
  SELECT request.*, NULL FROM (${CLIENT_REQUESTS_SQL}) request JOIN load_times USING (run_id) WHERE due_ns < end_ns`;

export const REQUESTS_SQL = `
  SELECT request.*, (due_ns - start_ns) / 1e9 AS due_s, (sent_ns - start_ns) / 1e9 AS sent_s, (done_ns - due_ns) / 1e6 AS latency_ms
  FROM (${ALL_REQUESTS_SQL}) request LEFT JOIN load_times USING (run_id)`;

export function declareRequests(catalog: Catalog): void {
  // many queries use it, and as a view it would be planned again for each
  catalog.declare('load_times', (earlier) => earlier.query(`CREATE TABLE load_times AS ${LOAD_TIMES_SQL}`));
  catalog.declareView('requests', REQUESTS_SQL);
}
