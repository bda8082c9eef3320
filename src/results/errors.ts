import { varchar } from '../dataset/schema.js';
import { count, kind, nanoseconds, result } from './core/result.js';

export const errors = result({
  name: 'errors',
  version: 1,
  row: 'the requests of a run with the same outcome and reason; successful requests have a row, too',
  key: ['kind', 'outcome', 'reason', 'error_class'],
  columns: [
    kind,
    varchar('outcome', 'As in the table requests', { oneOf: ['ok', 'fail', 'unknown', 'dropped'] }),
    varchar('reason', 'As in the table requests; “none” for successes, or if it was not recorded'),
    varchar('error_class', 'As in the table requests; “none” if the request has no error class'),
    count('n', 'Number of requests'),
    nanoseconds('wait_ns?', 'Sum of the latencies, from when requests were due; null unless outcome is ok'),
  ],
  perRun: `
    SELECT run_id, kind, outcome, coalesce(reason, 'none') AS reason, coalesce(error_class, 'none') AS error_class,
      count(*) AS n, sum(done_ns - due_ns) FILTER (outcome = 'ok')::BIGINT AS wait_ns
    FROM requests GROUP BY ALL`,
});
