import { eachPercentile } from '../../vocabulary/percentiles.js';

const quantiles = eachPercentile(
  ({ fraction }, column) => `any_value(since_due_ns / 1e6) FILTER (share = ${fraction}) AS ${column}`,
);
const completed = eachPercentile(
  (_, column) => `coalesce(totals.${column}, if(failed_per_s = 0, quantiles.${column}, NULL)) AS ${column}`,
);

/**
 * SQL for `run_totals`, with the percentiles that a study's totals lack taken from `latencies`.
 * That table has only the successes, so a run with failures gets none.
 */
export const COMPLETED_TOTALS_SQL = `
  SELECT totals.* REPLACE (${Object.values(completed).join(', ')})
  FROM run_totals totals LEFT JOIN (
    SELECT run_id, kind, ${Object.values(quantiles).join(', ')} FROM latencies WHERE part = 'all' GROUP BY ALL
  ) quantiles USING (run_id, kind)`;
