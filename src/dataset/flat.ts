import { REQUEST_KINDS } from '../vocabulary/attempts.js';
import { type Duck, escapeGlob, literal, runSql } from './duck.js';
import { CLIENT_REQUESTS_SQL } from './requests.js';

/** An arbitrary limit on the operations in memory. From a larger dataset, only every n-th operation is loaded. */
const MAX_LOADED_OPERATIONS = 40_000_000;

export interface FlatCounts {
  /** The number of operations in the dataset, including those that were not loaded. */
  readonly operations: number;
  /** If this is 3, the table `ops` has only every third operation. */
  readonly every: number;
  /** The number of runs with operations in `ops`. */
  readonly runs: number;
  /** The number of complete runs that are missing from `ops`. The dataset has no requests of these runs, only tables computed from them. */
  readonly summarised: number;
}

/**
 * Makes three tables in memory, so that queries over many runs are fast:
 * - `ops` has each operation with the properties of its run. All attempts of a client's request count as one operation.
 * - `kinds` is a histogram of `ops`. It counts operations by run, `op`, outcome, the second in which they began, and bin of latency.
 *   There are ten such bins per power of ten.
 * - `marks` has the events.
 *
 * Times are seconds since the workload began. Latencies are in ms, and only successful operations have one. The latency of a client's
 * request counts from when the request was due.
 */
export async function createFlatTables(
  duck: Duck,
  maxOperations = MAX_LOADED_OPERATIONS,
): Promise<FlatCounts> {
  const [total] = await runSql<{ n: bigint }>(
    duck,
    `SELECT (SELECT count(*) FROM operations SEMI JOIN runs USING (run_id))
       + (SELECT count(*) FROM (${CLIENT_REQUESTS_SQL}) SEMI JOIN runs USING (run_id)) AS n`,
  );
  const operations = Number(total!.n);
  const every = Math.max(1, Math.ceil(operations / maxOperations));
  for (const sql of [...ENUMS_SQL, STARTS_SQL, opsSql(every), KINDS_SQL, MARKS_SQL])
    await duck.connection.run(sql);
  const [runs] = await runSql<{ present: bigint; summarised: bigint }>(
    duck,
    `WITH present AS (SELECT DISTINCT run_id::VARCHAR AS run_id FROM kinds)
     SELECT (SELECT count(*) FROM present) AS present,
       (SELECT count(*) FROM (SELECT run_id FROM runs WHERE status = 'complete' EXCEPT FROM present)) AS summarised`,
  );
  return { operations, every, runs: Number(runs!.present), summarised: Number(runs!.summarised) };
}

/** The text columns that are stored as enums, which saves memory and time. */
const ENUM_COLUMNS = ['run_id', 'scenario', 'fault', 'target_role', 'workload', 'debian_release', 'database'];

const ENUMS_SQL = ENUM_COLUMNS.map(
  (column) =>
    `CREATE TYPE ${column}_name AS ENUM (SELECT DISTINCT coalesce(${column}, 'unknown') AS name FROM runs ORDER BY name)`,
);

const STARTS_SQL = `
  CREATE TEMP TABLE starts AS
  SELECT run_id, coalesce(any_value(start_ns), min(time_ns)) AS start_ns
  FROM runs LEFT JOIN events USING (run_id) LEFT JOIN load_times USING (run_id) GROUP BY run_id`;

function opsSql(every: number): string {
  const casts = ENUM_COLUMNS.map((column) => `coalesce(${column}, 'unknown')::${column}_name AS ${column}`);
  const sampleBy = (counter: string) => (every > 1 ? `WHERE ${counter} % ${every} = 0` : '');
  return `
  CREATE TABLE ops AS
  WITH every_op AS (
    SELECT run_id, if(op = 'query', 'read', 'write') AS op, outcome, start_ns AS begun_ns, latency_ns
    FROM operations ${sampleBy('seq')}
    UNION ALL
    SELECT run_id, kind, outcome, due_ns, if(outcome = 'ok', done_ns - due_ns, NULL) FROM (${CLIENT_REQUESTS_SQL}) ${sampleBy('number')}
  ), run AS (SELECT run_id AS id, start_ns, ${casts.join(', ')} FROM runs LEFT JOIN starts USING (run_id))
  SELECT run.* EXCLUDE (id, start_ns), op::ENUM (${REQUEST_KINDS.map(literal).join(', ')}) AS op,
    outcome::ENUM ('ok', 'fail', 'unknown', 'indeterminate', 'censored', 'dropped') AS outcome,
    ((begun_ns - start_ns) / 1e9)::FLOAT AS t_s, (latency_ns / 1e6)::FLOAT AS latency_ms,
    log10(nullif(latency_ns, 0) / 1e6)::FLOAT AS log10_ms
  FROM every_op JOIN run ON every_op.run_id = id`;
}

const KINDS_SQL = `
  CREATE TABLE kinds AS
  SELECT ${ENUM_COLUMNS.join(', ')}, op, outcome,
    floor(t_s) + 0.5 AS t_s, (floor(log10_ms * 10) + 0.5) / 10 AS log10_ms, count(*) AS n
  FROM ops GROUP BY ALL`;

const MARKS_SQL = `
  CREATE TABLE marks AS
  SELECT run_id::run_id_name AS run_id, ((time_ns - start_ns) / 1e9)::FLOAT AS t_s, event, node, detail
  FROM events JOIN starts USING (run_id) ORDER BY run_id, time_ns`;

/** Forbids queries to access any file except those in `folder` and `files`. This cannot be undone. */
export async function restrictFiles(duck: Duck, folder: string, files: readonly string[]): Promise<void> {
  // both forms are needed: DuckDB checks the escaped path in the query, and then the path of the file that it finds
  const folders = [escapeGlob(folder), folder].map(literal).join(', ');
  await duck.connection.run(`SET allowed_directories = [${folders}]`);
  // files are allowed one by one, because they may be symbolic links that lead out of the folder, as after `git annex get`
  await duck.connection.run(`SET allowed_paths = [${files.map(literal).join(', ')}]`);
  await duck.connection.run('SET enable_external_access = false');
  await duck.connection.run('SET lock_configuration = true');
}
