// The SQL for one interleaved run. `loadSlicedRun` creates two tables, which the other functions use:
// `captured_slices` has a row for each slice, and `sliced_requests` has one for each request.
//
// A slice has four times:
//   start_ns  the warm-up begins
//   from_ns   requests that begin from now on are counted
//   to_ns     no more requests begin
//   end_ns    all requests have ended

import { join } from 'node:path';
import { CAPTURE, SLICE_COLUMNS, SLICE_FACTS } from '../../collect/capture/format.js';
import { type Duck, literal, runSql } from '../dataset/duck.js';
import { CLIENT_REQUESTS_SQL } from '../dataset/requests.js';
import { bigint, type Row, TABLES } from '../dataset/schema.js';
import { readCsvSql } from '../dataset/views.js';
import { latencies as LATENCIES, STORED_SHARES } from '../results/latencies.js';
import { eachPercentile, type PercentileColumn } from '../vocabulary/percentiles.js';
import { attemptsCsvSql } from './attempts.js';
import type { RunToIngest } from './run.js';
import type { Total } from './totals/run.js';

const CAPTURED_SLICES = {
  columns: [...TABLES.slices.columns, ...SLICE_COLUMNS.map((name) => bigint(name, ''))],
};

/** The start is part of the key of `slices`, so the two rows of a mixed slice differ by 1 ns. */
const SLICE_KEY = `start_ns + (is_mixed AND kind = 'write')::INTEGER`;

/**
 * A request that timed out has no end time, so it gets that of its slice.
 * @param clockOffsetNs converts the load generator's clock to Unix time
 */
export async function loadSlicedRun(
  duck: Duck,
  { folder, row }: RunToIngest,
  attemptsPath: string,
  clockOffsetNs: bigint,
): Promise<void> {
  const slicesCsv = readCsvSql(join(folder, CAPTURE.slices), SLICE_COLUMNS, CAPTURED_SLICES);
  await duck.connection.run(`
    CREATE OR REPLACE TABLE captured_slices AS
      SELECT ${literal(row.run_id)} AS run_id, * FROM ${slicesCsv};

    CREATE OR REPLACE TABLE sliced_requests AS
      WITH attempts AS MATERIALIZED (
        SELECT '' AS run_id, client, operation, attempt, op, intended_ns, sent_ns, done_ns,
          outcome, reason, final
        FROM ${attemptsCsvSql([attemptsPath])}
      )
      SELECT request.kind, start_ns, end_ns, from_ns, to_ns, attempts, number, outcome,
        captured_slices.kind = 'mixed' AS is_mixed,
        (done_ns - due_ns) / 1e6 AS latency_ms,
        outcome = 'ok' AS is_ok,
        due_ns + ${clockOffsetNs} AS due,
        due >= from_ns AS is_counted,
        sent_ns + ${clockOffsetNs} AS sent,
        coalesce(done_ns + ${clockOffsetNs}, end_ns) AS done
      FROM (${CLIENT_REQUESTS_SQL}) request
      ASOF JOIN captured_slices ON number >= first_operation`);
}

/** Whether a worker has, on average, less than one counted request per slice. */
export async function hasTooFewCountedRequests(duck: Duck, workers: number): Promise<boolean> {
  const sql = `
    SELECT count(*) FILTER (is_counted) < ${workers} * count(DISTINCT start_ns) AS too_few
    FROM sliced_requests`;
  const [row] = await runSql<{ too_few: boolean }>(duck, sql);
  return row?.too_few === true;
}

/** Counts each slice from its start to its last response, including the warm-up. */
export async function countWholeSlices(duck: Duck): Promise<void> {
  await duck.connection.run(`
    UPDATE captured_slices SET from_ns = start_ns, to_ns = end_ns;
    UPDATE sliced_requests SET from_ns = start_ns, to_ns = end_ns, is_counted = true`);
}

/**
 * `seconds` is the mean time of a worker, from its first counted request to its last response. So a stall is
 * counted in full, however short the slice is, and the time that finished workers wait for others is not.
 */
export function querySlices(duck: Duck, workers: number): Promise<Row<'slices'>[]> {
  // The casts to DOUBLE give numbers instead of bigints.
  const capturedColumns = SLICE_FACTS.map((name) =>
    /bytes|faults/.test(name) ? `${name}::DOUBLE AS ${name}` : name,
  );
  const sql = `
    WITH overhangs AS (
      SELECT start_ns, ${overhangSql('to_ns')} - ${overhangSql('from_ns')} AS overhang_ns
      FROM sliced_requests GROUP BY start_ns
    ), outcomes AS (
      SELECT start_ns, kind,
        count(*) FILTER (is_counted AND is_ok) AS ok,
        count(*) FILTER (is_counted AND NOT is_ok) AS failed
      FROM sliced_requests GROUP BY ALL
    ), by_kind AS (
      SELECT * REPLACE (unnest(if(kind = 'mixed', ['read', 'write'], [kind])) AS kind),
        kind = 'mixed' AS is_mixed
      FROM captured_slices
    ), joined AS (
      SELECT * REPLACE (${SLICE_KEY} AS start_ns)
      FROM (FROM by_kind LEFT JOIN overhangs USING (start_ns) LEFT JOIN outcomes USING (start_ns, kind))
    )
    SELECT run_id, ${capturedColumns.join(', ')},
      coalesce(ok, 0)::DOUBLE AS ok,
      coalesce(failed, 0)::DOUBLE AS failed,
      round(greatest(0, to_ns - from_ns + coalesce(overhang_ns, 0) / ${workers}) / 1e9, 6) AS seconds
    FROM joined ORDER BY start_ns`;
  return runSql(duck, sql);
}

/** The total time by which the requests in flight at a boundary run past it. */
function overhangSql(boundary: 'from_ns' | 'to_ns'): string {
  return `coalesce(sum(done - ${boundary}) FILTER (due < ${boundary} AND done > ${boundary}), 0)`;
}

/** Statistics of the counted requests of one operation type. */
export interface LatencyStatistics extends Pick<Total, 'kind' | 'mean_ms' | PercentileColumn> {
  /** The sum of the latencies of all requests. */
  busy_s: number;
  /** The fraction of the latency that passed before a request was sent. */
  queued_fraction: number | null;
  /** The throughput in the last quarter of the counted time, relative to that in its first half. */
  trend: number | null;
}

export function queryLatencies(duck: Duck): Promise<LatencyStatistics[]> {
  const percentiles = eachPercentile(({ fraction }, column) => `${quantileMsSql(fraction)} AS ${column}`);
  const sql = `
    WITH counted_time AS (
      SELECT start_ns,
        sum(to_ns - from_ns) OVER (PARTITION BY kind ORDER BY start_ns)::DOUBLE AS cumulative_ns,
        sum(to_ns - from_ns) OVER (PARTITION BY kind)::DOUBLE AS total_ns
      FROM captured_slices
    ), with_progress AS (
      -- Progress goes from 0 to 1 over the counted time of all slices.
      SELECT *, (cumulative_ns - (to_ns - due)) / total_ns AS progress
      FROM sliced_requests JOIN counted_time USING (start_ns)
    )
    SELECT kind,
      sum(done - due) FILTER (is_ok) / count(*) FILTER (is_ok) / 1e6 AS mean_ms,
      ${Object.values(percentiles).join(', ')},
      sum(done - due) / 1e9 AS busy_s,
      sum(sent - due) FILTER (is_ok) / sum(done - due) FILTER (is_ok) AS queued_fraction,
      2 * count(*) FILTER (is_ok AND progress >= 0.75)
        / nullif(count(*) FILTER (is_ok AND progress < 0.5), 0) AS trend
    FROM with_progress WHERE is_counted GROUP BY kind`;
  return runSql(duck, sql);
}

/** Failed requests count as the slowest. A quantile that falls among them is null. */
function quantileMsSql(fraction: number): string {
  return `nullif(quantile_disc(if(is_ok, (done - due) / 1e6, 'Infinity'), ${fraction}), 'Infinity')`;
}

/** Returns the run's rows for the table `latencies`. */
export function queryQuantiles(duck: Duck, runId: string): Promise<object[]> {
  const fractions = `[${STORED_SHARES.join(', ')}]::DOUBLE[]`;
  const sql = `
    SELECT ${literal(runId)} AS run_id, 'all' AS part, kind,
      unnest(${fractions}) AS share,
      unnest(quantile_disc(done - due, ${fractions})) AS since_due_ns,
      unnest(quantile_disc(done - sent, ${fractions})) AS since_sent_ns,
      count(*) AS n,
      ${LATENCIES.version} AS definition
    FROM sliced_requests WHERE is_counted AND is_ok GROUP BY kind`;
  return runSql(duck, sql);
}

/** Adds the run's counted requests to a table with the columns of `slice_requests`. */
export async function keepRequests(duck: Duck, runId: string, table: string): Promise<void> {
  await duck.connection.run(`
    INSERT INTO ${table} BY NAME
    SELECT ${literal(runId)} AS run_id, number, ${SLICE_KEY} AS start_ns, kind,
      greatest(due - sliced_requests.start_ns, 0) / 1e9 AS due_s, latency_ms, outcome
    FROM sliced_requests WHERE is_counted`);
}

export async function countAttempts(duck: Duck): Promise<number> {
  const sql = 'SELECT sum(attempts)::DOUBLE AS total FROM sliced_requests';
  const [row] = await runSql<{ total: number | null }>(duck, sql);
  return row?.total ?? 0;
}
