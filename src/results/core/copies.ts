import { NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from './query.js';

/**
 * SQL for the imported runs that are a copy of another trial: they have the same files, byte for byte. Runs that were split from one
 * file are never copies of each other: `sources` names them `FILE, run NAME`.
 */
const COPIES_SQL = `
  SELECT run_id FROM runs
    JOIN (SELECT run_id, list_sort(list(sha256 || regexp_extract(file, ', run .*'))) AS files FROM sources GROUP BY run_id) USING (run_id)
    JOIN (
      SELECT run_id, [sum(n), sum(wait_ns)] AS sums FROM errors GROUP BY run_id
      UNION ALL -- equal rows of a table can be trials, so only the summaries of load tools count
      SELECT run_id, [max(throughput_per_s), max(mean_ms)] FROM run_totals JOIN runs USING (run_id) WHERE client_version IS NOT NULL GROUP BY run_id
    ) USING (run_id)
  WHERE source = 'imported'
  QUALIFY row_number() OVER (
    PARTITION BY files, sums, started_at, campaign, database, client_settings, workers, fault, target_role, severity,
      if(fault = '${NO_FAULT}' AND arrivals IS DISTINCT FROM 'open' AND workers IS NOT NULL, '', scenario)
    ORDER BY run_id
  ) > 1`;

export const copiedRuns = cached(async (data): Promise<ReadonlySet<string>> => {
  // most datasets have no file twice, which is much quicker to see
  const repeated = await data.query(
    `SELECT 1 FROM sources JOIN runs USING (run_id) WHERE source = 'imported' GROUP BY sha256 HAVING count(*) > 1 LIMIT 1`,
  );
  const rows = repeated.length > 0 ? await data.query<{ run_id: string }>(COPIES_SQL) : [];
  return new Set(rows.map(({ run_id }) => run_id));
});
