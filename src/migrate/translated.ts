import { BENCHMARK_OUTCOME_SQL } from '../dataset/requests.js';
import type { Column } from '../dataset/schema.js';
import { LEADER_CHANGES_SQL } from '../results/core/leaders.js';
import type { Result } from '../results/core/result.js';

/**
 * Corrects the table `windows` of older datasets, and leaves out runs without reads. Those datasets counted successful reads until the
 * actual lift, even if that came after the end of the window. If an outage filled the whole window, none of the counted reads belongs to
 * the window. The rate is then set to 0, and the latency to null.
 */
const CORRECTED_WINDOWS = `
  SELECT w.* REPLACE (if(is_lift_late, 0, reads_per_s) AS reads_per_s, if(is_lift_late, NULL, p99_ms) AS p99_ms) FROM (
    SELECT w.*, coalesce(outage_s >= to_s - from_s AND lift_s > 1.01 * (to_s - from_s), false) AS is_lift_late
    FROM stored_windows w LEFT JOIN stored_outages USING (run_id)
  ) w WHERE run_id IN (SELECT run_id FROM stored_outcomes WHERE op = 'query' AND outcome <> 'censored')`;

/** Corrects `longest_wait_s` in stored rows, because version 1 of `recovery` left out requests that were under way at the fault. */
const correctLongestWait = (stored: string) => `
  SELECT r.* REPLACE (if(longest_wait_s IS NULL, NULL, greatest(longest_wait_s, waited_s)) AS longest_wait_s)
  FROM (${stored}) r LEFT JOIN (
    SELECT run_id, max(since_due_ns) / 1e9 AS waited_s FROM latencies WHERE part = 'during' AND share = 1 GROUP BY run_id
  ) USING (run_id)`;

/** Corrects stored rows of `recovery`. Up to version 2, a leader that answered late was lost, and was then its own successor. */
const correctRecovery = (stored: string) => `
  SELECT r.* REPLACE (c.leader_lost_s AS leader_lost_s, c.new_leader_s AS new_leader_s, if(definition = 2, 3, definition) AS definition)
  FROM (${correctLongestWait(stored)}) r LEFT JOIN (${LEADER_CHANGES_SQL}) c USING (run_id)`;

/** Returns SQL for stored rows of which some are not of the current version, with the corrections that need no requests. */
export function storedSql({ name }: Result): string {
  return name === 'recovery' ? correctRecovery('FROM stored_recovery') : `FROM stored_${name}`;
}

/**
 * SQL that converts the old result tables (`SUPERSEDED_RESULTS`, here as `stored_NAME`) to the current ones, for older datasets that
 * lack the requests of some runs. Each old table covers either the client or the 2022 benchmark. Values that were not stored become null.
 */
const TRANSLATIONS: Readonly<Record<string, string>> = {
  service_levels: `
    -- the 2022 benchmark: whole runs, and windows of faults
    SELECT run_id, coalesce(w.from_s, 0) AS from_s, coalesce(w.to_s, duration_s) AS to_s, 'read' AS kind, coalesce(w.seconds, s.seconds) AS seconds,
      round(coalesce(w.reads_per_s * w.seconds, s.reads_per_s * s.seconds))::BIGINT AS served, read_mean_ms AS mean_ms,
      ms[1] AS p50_due_ms, if(w.run_id IS NULL, ms[2], if(p99_at_least, NULL, p99_ms)) AS p99_due_ms
    FROM (SELECT run_id, duration_s, 0 AS from_s, duration_s AS to_s, s.* EXCLUDE (run_id) FROM stored_steady s JOIN runs USING (run_id)) s
      FULL JOIN (${CORRECTED_WINDOWS}) w USING (run_id, from_s, to_s)
      LEFT JOIN (
        SELECT run_id, 0 AS from_s, duration_s AS to_s, list(latency_ns / 1e6 ORDER BY share) AS ms FROM stored_percentiles JOIN runs USING (run_id)
        WHERE op = 'query' AND share IN (0.5, 0.99) GROUP BY ALL
      ) USING (run_id, from_s, to_s)
    UNION ALL BY NAME
    -- the client: windows of faults. The old percentiles of a closed loop are dropped, as they left out requests that waited in an outage
    SELECT * REPLACE (if(arrivals = 'open', p50_due_ms, NULL) AS p50_due_ms, if(arrivals = 'open', p99_due_ms, NULL) AS p99_due_ms,
      if(arrivals = 'open', p50_sent_ms, NULL) AS p50_sent_ms, if(arrivals = 'open', p99_sent_ms, NULL) AS p99_sent_ms)
    FROM (SELECT w.*, arrivals FROM stored_client_windows w JOIN runs USING (run_id))
    UNION ALL BY NAME
    -- the client: whole runs
    SELECT run_id, 0 AS from_s, duration_s AS to_s, kind, duration_s AS seconds, ok AS served, s.* EXCLUDE (run_id, kind),
      ms[1] AS p50_due_ms, ms[2] AS p99_due_ms
    FROM (
      SELECT run_id, kind, sum(COLUMNS(['offered', 'ok', 'fail', 'unknown', 'dropped', 'within_100ms', 'within_1s']))::BIGINT
      FROM stored_service GROUP BY ALL
    ) s JOIN runs USING (run_id) LEFT JOIN (
      SELECT run_id, kind, list(time_ns / 1e6 ORDER BY share) AS ms FROM stored_response_times
      WHERE part = 'all' AND since = 'due' AND share IN (0.5, 0.99) GROUP BY ALL
    ) USING (run_id, kind)`,
  recovery: correctRecovery('FROM stored_availability UNION ALL BY NAME FROM stored_outages'),
  latencies: `
    SELECT run_id, 'all' AS part, if(op = 'query', 'read', 'write') AS kind, share, latency_ns AS since_due_ns, latency_ns AS since_sent_ns
    FROM stored_percentiles
    UNION ALL BY NAME
    SELECT run_id, part, kind, share, n, due AS since_due_ns, sent AS since_sent_ns
    FROM stored_response_times PIVOT (any_value(time_ns) FOR since IN ('due', 'sent') GROUP BY run_id, part, kind, share, n)`,
  seconds: 'FROM stored_service',
  errors: `
    SELECT * REPLACE (coalesce(reason, 'none') AS reason, coalesce(error_class, 'none') AS error_class) FROM (
      SELECT run_id, if(op = 'query', 'read', 'write') AS kind, ${BENCHMARK_OUTCOME_SQL}, error_class, n, latency_ns AS wait_ns
      FROM (SELECT * REPLACE (nullif(error_class, 'none') AS error_class) FROM stored_outcomes))
    UNION ALL BY NAME
    SELECT run_id, kind, outcome, 'none' AS reason, 'none' AS error_class, sum(n)::BIGINT AS n
    FROM (SELECT run_id, kind, ok, fail, unknown, dropped FROM stored_service) UNPIVOT (n FOR outcome IN (ok, fail, unknown, dropped))
    GROUP BY ALL HAVING sum(n) > 0`,
};

/** The version number of rows that were converted from an old result table. The column `definition` stores it. */
export const TRANSLATED_VERSION = 0;

export function translatedSql({ name, columns }: Result): string {
  const castColumns = (value: (column: Column) => string) =>
    columns.map((column) => `${value(column)}::${column.type} AS "${column.name}"`).join(', ');
  return `SELECT ${castColumns((column) => (column.name === 'definition' ? String(TRANSLATED_VERSION) : `"${column.name}"`))}
    FROM (SELECT ${castColumns(() => 'NULL')} WHERE false UNION ALL BY NAME (${TRANSLATIONS[name] ?? `FROM stored_${name}`}))`;
}
