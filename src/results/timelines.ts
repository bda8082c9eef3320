import { UNAVAILABILITY_FAULTS } from '../vocabulary/faults.js';
import { amount, count, result } from './core/result.js';

const WIDTHS_S = [1, 0.5, 0.25, 0.1, 0.05, 0.02];

/** SQL for the width of a bucket in s, usually 1. Buckets are narrower for an outage of 0.25 to 8 s, so that at least eight fit into it. */
const WIDTH_SQL = `CASE WHEN coalesce(longest_gap_s, 0) < 0.25 THEN ${WIDTHS_S[0]}
  ${WIDTHS_S.map((width) => `WHEN longest_gap_s / 8 >= ${width} THEN ${width}`).join(' ')} ELSE ${WIDTHS_S.at(-1)} END`;

export const timelines = result({
  name: 'timelines',
  version: 2,
  row: 'a bucket of time, with the requests that ended in it (or were due in it, if their end is unknown)',
  key: ['time_s'],
  large: true,
  mayMixVersions: true, // no figure compares runs in this table
  columns: [
    amount('time_s', 's', 'Start of the bucket, from the start of the workload'),
    amount('width_s', 's', 'Length of the bucket: 1 s, or about an eighth of a short outage'),
    count('ok', 'Requests that succeeded'),
    count('errors', 'Requests that did not succeed'),
    amount('p50_ms?', 'ms', 'Median latency of the successful requests; null if there were none'),
    amount('p99_ms?', 'ms', '99th percentile of the latency of the successful requests'),
    amount('max_ms?', 'ms', 'Longest latency of the successful requests'),
  ],
  perRun: `
    WITH span AS (
      SELECT *, (width_s * 1e9)::BIGINT AS width_ns FROM (
        SELECT runs.run_id, start_ns, duration_s, (${WIDTH_SQL})::DOUBLE AS width_s
        FROM runs JOIN load_times l ON l.run_id = runs.run_id LEFT JOIN recovery r ON r.run_id = runs.run_id AND fault IN (${UNAVAILABILITY_FAULTS.map((kind) => `'${kind}'`).join(', ')})
        WHERE runs.run_id IN (SELECT DISTINCT run_id FROM requests)
      )
    ), ended AS (
      SELECT run_id, (coalesce(done_ns, due_ns) - start_ns) // width_ns AS bucket, if(outcome = 'ok', done_ns - due_ns, NULL) AS ok_ns
      FROM requests JOIN span USING (run_id) WHERE reason IS DISTINCT FROM 'run_ended'
    ), bucket_stats AS (
      SELECT run_id, bucket, count(ok_ns) AS ok, count(*) - count(ok_ns) AS errors,
        quantile_disc(ok_ns, [0.5, 0.99, 1]) AS quantiles
      FROM ended GROUP BY run_id, bucket
    )
    SELECT run_id, bucket::DOUBLE * width_s AS time_s, width_s, coalesce(ok, 0) AS ok, coalesce(errors, 0) AS errors,
      quantiles[1]::DOUBLE / 1e6 AS p50_ms, quantiles[2]::DOUBLE / 1e6 AS p99_ms, quantiles[3]::DOUBLE / 1e6 AS max_ms
    FROM (SELECT run_id, width_s, unnest(range(floor(duration_s / width_s + 1e-9)::BIGINT)) AS bucket FROM span)
      LEFT JOIN bucket_stats USING (run_id, bucket)`,
});
