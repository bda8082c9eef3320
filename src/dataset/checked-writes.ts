import { ABANDONED } from '../vocabulary/abandoned.js';
import { type Duck, literal, runSql } from './duck.js';
import { IS_SOLE_ATTEMPT } from './requests.js';

/**
 * SQL for the attempts that tell what they read or wrote. The requests of a load tool do not, so nothing can be checked of them. DuckDB
 * skips such requests by the statistics of the Parquet file; with OR in place of UNION ALL, it would read them all.
 */
export const KEYED_ATTEMPTS = `(FROM attempts WHERE key IS NOT NULL UNION ALL FROM attempts WHERE key IS NULL AND op = 'txn')`;

/**
 * Returns SQL with a row for each acknowledged write of the client: `run_id`, `operation`, `due_ns`, `done_ns` and `status`.
 *
 * - `kept`: a later read found it.
 * - `lost`: a later read found the state from before it, or a value that nobody wrote, and no read found it after that.
 * - `unreadable`: the run has final reads, and none of its key succeeded.
 * - `unverified`: no later read can tell, because its key was not read, or was written again first.
 *
 * A deposed leader may still show writes that its successor lacks, or lack writes that its successor has. So a read only counts if the
 * run's last leader answered it, after the fault and after its election. The reads after the load always count: they are there for this.
 * Only they can prove the loss of a write that this leader acknowledged itself. Until then, a read that lacks it may just be stale.
 * @param runFilter SQL that selects runs by `run_id`
 * @param hasLists false if no request appends to a list, which makes the query much quicker to plan
 */
export const checkedWritesSql = (runFilter = 'true', hasLists = true): string => `
  WITH leaders AS (
    SELECT run_id, node, time_ns, arg_max(node, time_ns) OVER (PARTITION BY run_id) AS last_leader,
      arg_max(node, time_ns) FILTER (time_ns <= coalesce(fault_ns, start_ns)) OVER (PARTITION BY run_id) AS first_leader
    FROM events JOIN load_times USING (run_id) WHERE event = 'leader_changed' AND node IS NOT NULL AND ${runFilter}
  ), last_terms AS (
    -- the deposed leader is ignored, because it may call itself the leader for long
    SELECT run_id, last_leader, min(time_ns) FILTER (node = last_leader AND time_ns > coalesce(other_ns, 0)) AS elected_ns FROM (
      SELECT *, max(time_ns) FILTER (node <> last_leader AND node IS DISTINCT FROM first_leader) OVER (PARTITION BY run_id) AS other_ns FROM leaders
    ) GROUP BY ALL
  ), late_reads AS NOT MATERIALIZED (
    SELECT run_id, op, key, result, sent_ns, intended_ns >= end_ns AS is_final FROM ${KEYED_ATTEMPTS} LEFT JOIN load_times USING (run_id) LEFT JOIN last_terms USING (run_id)
    WHERE outcome = 'ok' AND op IN ('read', 'read-list', 'txn') AND ${runFilter}
      AND (intended_ns >= end_ns OR ${IS_OF_LAST_LEADER})
  ), write_attempts AS NOT MATERIALIZED (
    -- an attempt without an answer may take effect at any later time, so it leaves \`over_ns\` null
    SELECT run_id, operation, op, key, argument, intended_ns AS due_ns, sent_ns, if(outcome = 'ok', done_ns, NULL) AS done_ns,
      if(outcome = 'ok', done_ns, NULL) AS over_ns, if(outcome = 'ok' AND ${IS_OF_LAST_LEADER}, end_ns, 0) AS provable_ns, attempt, final, outcome
    FROM ${KEYED_ATTEMPTS} LEFT JOIN load_times USING (run_id) LEFT JOIN last_terms USING (run_id)
    WHERE op IN ('write', 'cas', 'append', 'txn') AND outcome IN ('ok', 'unknown') AND (op <> 'cas' OR result IS DISTINCT FROM 'false') AND ${runFilter}
  ), writes AS MATERIALIZED (
    SELECT * EXCLUDE (attempt, final, outcome) FROM write_attempts WHERE ${IS_SOLE_ATTEMPT}
    UNION ALL
    SELECT run_id, operation, any_value(op), any_value(key), arg_max(argument, attempt), min(due_ns), min(sent_ns), min(done_ns),
      if(bool_or(outcome = 'unknown'), NULL, max(over_ns)), max(provable_ns)
    FROM write_attempts WHERE NOT ${IS_SOLE_ATTEMPT} GROUP BY run_id, operation
  ), unread_keys AS MATERIALIZED (
    SELECT DISTINCT run_id, key FROM (
      SELECT run_id, key FROM writes WHERE op <> 'txn'
      UNION ALL SELECT run_id, (unnest(argument -> '$[*]') ->> 1)::INTEGER FROM writes WHERE op = 'txn'
    ) SEMI JOIN (FROM runs WHERE (client_settings ->> 'final_reads') = 'true') USING (run_id)
    ANTI JOIN (FROM late_reads WHERE is_final) USING (run_id, key)
  ), ${REGISTERS_SQL}
  ${hasLists ? `, ${LISTS_SQL} FROM checked_registers UNION ALL FROM checked_lists` : 'FROM checked_registers'}`;

const IS_OF_LAST_LEADER =
  'sent_ns >= greatest(fault_ns, elected_ns, 0) AND coalesce(node = last_leader, true)';

const WITH_IS_UNREAD = 'LEFT JOIN (SELECT *, true AS is_unread FROM unread_keys) USING (run_id, key)';

/** A value is older than a write if its own write was over before that write was sent. null, the first value, is older than all, and so is a value that nobody wrote. */
const REGISTERS_SQL = `
  register_writes AS (
    SELECT * REPLACE (if(op = 'cas', (argument -> 1)::VARCHAR, argument) AS argument) FROM writes WHERE op IN ('write', 'cas')
  ), seen AS MATERIALIZED (
    SELECT run_id, key, result AS argument, max(sent_ns) AS seen_ns FROM late_reads SEMI JOIN register_writes USING (run_id, key) WHERE op = 'read' GROUP BY ALL
  ), value_ends AS (
    SELECT run_id, key, argument, if(count(over_ns) = count(*), max(over_ns), NULL) AS over_ns, true AS is_written
    FROM register_writes SEMI JOIN seen USING (run_id, key, argument) GROUP BY ALL
  ), older AS (
    SELECT run_id, key, over_ns, max(seen_ns) OVER (PARTITION BY run_id, key ORDER BY over_ns) AS older_seen_ns FROM (
      SELECT run_id, key, seen_ns, if(argument = 'null' OR is_written IS NULL, -1, over_ns) AS over_ns FROM seen LEFT JOIN value_ends USING (run_id, key, argument)
    ) WHERE over_ns IS NOT NULL
  ), checked_registers AS (
    SELECT w.run_id, operation, due_ns, done_ns,
      CASE WHEN older_seen_ns > greatest(done_ns, seen_ns, provable_ns - 1) THEN 'lost' WHEN is_unread THEN 'unreadable' WHEN seen_ns IS NOT NULL THEN 'kept' ELSE 'unverified' END AS status
    FROM (FROM register_writes LEFT JOIN seen USING (run_id, key, argument) ${WITH_IS_UNREAD} WHERE done_ns IS NOT NULL) w
      ASOF LEFT JOIN older ON w.run_id = older.run_id AND w.key = older.key AND w.sent_ns > older.over_ns
  )`;

/** A list only grows, so its last read tells about all appends before it. A transaction is as bad as the worst of its appends. */
const LISTS_SQL = `
  appends AS (
    SELECT run_id, operation, due_ns, done_ns, provable_ns, key, argument AS element FROM writes WHERE op = 'append'
    UNION ALL SELECT run_id, operation, due_ns, done_ns, provable_ns, (step ->> 1)::INTEGER, (step -> 2)::VARCHAR
    FROM (SELECT *, unnest(argument -> '$[*]') AS step FROM writes WHERE op = 'txn') WHERE (step ->> 0) = 'append'
  ), last_lists AS (
    SELECT run_id, key, max(sent_ns) AS read_ns, (arg_max(list, sent_ns) -> '$[*]')::VARCHAR[] AS elements FROM (
      SELECT run_id, key, result AS list, sent_ns FROM late_reads WHERE op = 'read-list'
      UNION ALL SELECT run_id, (step ->> 1)::INTEGER, (step -> 2)::VARCHAR, sent_ns
      FROM (SELECT *, unnest(result -> '$[*]') AS step FROM late_reads WHERE op = 'txn') WHERE (step ->> 0) = 'r'
    ) GROUP BY run_id, key
  ), checked_lists AS (
    SELECT run_id, operation, due_ns, done_ns, CASE WHEN bool_or(read_ns > greatest(done_ns, provable_ns - 1) AND NOT is_found) THEN 'lost'
      WHEN bool_or(is_unread) THEN 'unreadable' WHEN bool_and(is_found) THEN 'kept' ELSE 'unverified' END
    FROM (SELECT *, coalesce(list_contains(elements, element), false) AS is_found FROM appends LEFT JOIN last_lists USING (run_id, key) ${WITH_IS_UNREAD})
    WHERE done_ns IS NOT NULL GROUP BY run_id, operation, due_ns, done_ns
  )`;

/** How many acknowledged writes of a run later reads found, proved to be gone, and could not check. The last include the unreadable. */
export type WriteCounts = Record<
  `${'verified' | 'lost' | 'unverified' | 'unreadable' | 'abandoned'}_writes`,
  number
>;

/** Returns SQL with the `WriteCounts` of each run that has attempts with keys. */
export const writeCountsSql = (runFilter = 'true', hasLists = true): string => `
  SELECT run_id, (count(*) FILTER (status = 'kept'))::INTEGER AS verified_writes, (count(*) FILTER (status = 'lost'))::INTEGER AS lost_writes,
    (count(*) FILTER (status IN ('unverified', 'unreadable')))::INTEGER AS unverified_writes,
    (count(*) FILTER (status = 'unreadable'))::INTEGER AS unreadable_writes, any_value(abandoned)::INTEGER AS abandoned_writes
  FROM (
    SELECT run_id, count(*) FILTER (op = 'write' AND error = ${literal(ABANDONED)}) AS abandoned FROM ${KEYED_ATTEMPTS} WHERE ${runFilter} GROUP BY run_id
  ) LEFT JOIN (${checkedWritesSql(runFilter, hasLists)}) USING (run_id) GROUP BY run_id`;

/** Returns the `WriteCounts` in the rows of a query, by run. Runs without counts are left out. */
export async function readWriteCounts(duck: Duck, query: string): Promise<Map<string, WriteCounts>> {
  const rows = await runSql<WriteCounts & { run_id: string }>(
    duck,
    `SELECT run_id, COLUMNS('_writes$')::INTEGER
     FROM (${query}) WHERE lost_writes IS NOT NULL`,
  );
  return new Map(rows.map(({ run_id, ...counts }) => [run_id, counts]));
}
