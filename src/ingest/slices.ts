import { join } from 'node:path';
import { CAPTURE, SLICE_COLUMNS, SLICE_FACTS } from '../../collect/capture/format.js';
import { checksum } from '../common/checksum.js';
import { groupBy } from '../common/group.js';
import { type Duck, literal, runSql } from '../dataset/duck.js';
import { CLIENT_REQUESTS_SQL } from '../dataset/requests.js';
import { bigint, type Row, TABLES } from '../dataset/schema.js';
import { readCsvSql } from '../dataset/views.js';
import { latencies as LATENCIES, STORED_SHARES } from '../results/latencies.js';
import { databaseDescription, isBuiltIn } from '../vocabulary/databases.js';
import { isDisturbed } from '../vocabulary/flags.js';
import { NOTE_SEPARATOR, NOTES } from '../vocabulary/notes.js';
import { ATTEMPTS_FILE, attemptsCsvSql, readClientFile, STACK_PROGRAM } from './attempts.js';
import { changedFileError, type RunToIngest, sourceRowOf } from './run.js';
import type { Total } from './totals/run.js';

/** With this share of a core, the one thread of a stack's load is what limits the rate. The Go client must also use twice what the nodes do. */
const BUSY_CORES = 0.8;

const CAPTURED_SLICES = {
  columns: [...TABLES.slices.columns, ...SLICE_COLUMNS.map((name) => bigint(name, ''))],
};

/**
 * Sums up the slices of runs that took turns, into their totals. Their requests stay in the captures: every result that follows a run
 * through time would take the slices of the other runs for an outage.
 */
export async function readSlices(duck: Duck, all: readonly RunToIngest[], signal?: AbortSignal) {
  const slices: Row<'slices'>[] = [];
  const sources: Row<'sources'>[] = [];
  const quantiles: object[] = [];
  for (const run of all.filter(
    ({ isSliced, row, problems }) => isSliced && row.status !== 'failed' && problems.length === 0,
  )) {
    signal?.throwIfAborted();
    const path = join(run.folder, CAPTURE.results, ATTEMPTS_FILE);
    const { bytes, sha256 } = await checksum(path);
    if (run.checksums.get(ATTEMPTS_FILE) !== sha256) throw changedFileError(path, run.folder);
    const { anchor, program } = readClientFile(join(run.folder, CAPTURE.results, 'client.json'));
    await duck.connection.run(requestsSql(run, path, anchor.unix_ns - BigInt(anchor.reading_ns)));
    const hasLongRequests = await countWholeSlicesIfSparse(duck, run.row.workers ?? 1);
    const own = await runSql<Row<'slices'>>(duck, slicesSql(run.row.workers ?? 1));
    const latencies = await runSql<Latencies>(duck, LATENCIES_SQL);
    const hasOneThread = program.startsWith(STACK_PROGRAM);
    run.totals = [...groupBy(own, ({ kind }) => kind).values()].map((ofKind) =>
      totalOf(run, ofKind, latencies, { hasOneThread, hasLongRequests }),
    );
    if (isDisturbed(run.row)) run.row.run_flags = 'other_cpu';
    slices.push(...own);
    quantiles.push(...(await runSql<object>(duck, quantilesSql(run.row.run_id))));
    const [{ lines = 0 } = {}] = await runSql<{ lines: number }>(
      duck,
      'SELECT sum(attempts)::DOUBLE AS lines FROM sliced',
    );
    const counts = { lines: lines + 1, lines_kept: lines, lines_layout: 1, lines_cut: 0 };
    sources.push(sourceRowOf(run, { worker: null, op: null, file: ATTEMPTS_FILE, bytes, sha256, ...counts }));
  }
  return { slices, sources, quantiles };
}

/** A request that timed out has no end of its own, but had ended when its slice did. */
function requestsSql({ folder, row }: RunToIngest, path: string, offsetNs: bigint): string {
  return `
    CREATE OR REPLACE TABLE captured_slices AS
      SELECT ${literal(row.run_id)} AS run_id, * FROM ${readCsvSql(join(folder, CAPTURE.slices), SLICE_COLUMNS, CAPTURED_SLICES)};
    CREATE OR REPLACE TABLE sliced AS
      WITH attempts AS MATERIALIZED (
        SELECT '' AS run_id, client, operation, attempt, op, intended_ns, sent_ns, done_ns, outcome, reason, final FROM ${attemptsCsvSql([path])}
      )
      SELECT request.kind, start_ns, end_ns, from_ns, to_ns, attempts, outcome = 'ok' AS is_ok, due_ns + ${offsetNs} AS due, due >= from_ns AS counts, sent_ns + ${offsetNs} AS sent,
        coalesce(done_ns + ${offsetNs}, end_ns) AS done
      FROM (${CLIENT_REQUESTS_SQL}) request ASOF JOIN captured_slices s ON number >= first_operation`;
}

/**
 * If most workers spend a whole slice in its first request, only the luckiest would be timed, which overstates the rate.
 * The slices then count from their start to their last response. Returns whether that is so.
 */
async function countWholeSlicesIfSparse(duck: Duck, workers: number): Promise<boolean> {
  const [row] = await runSql<{ is_sparse: boolean }>(
    duck,
    `SELECT count(*) FILTER (counts) < ${workers} * count(DISTINCT start_ns) AS is_sparse FROM sliced`,
  );
  if (!row?.is_sparse) return false;
  await duck.connection.run(`
    UPDATE captured_slices SET from_ns = start_ns, to_ns = end_ns;
    UPDATE sliced SET from_ns = start_ns, to_ns = end_ns, counts = true`);
  return true;
}

/**
 * A worker's time runs from its first request that counts to the answer of its last. So a stall is counted whole, however short the slice,
 * and the workers that have finished do not wait for the others.
 */
function slicesSql(workers: number): string {
  const overhang = (bound: string) =>
    `coalesce(sum(done - ${bound}) FILTER (due < ${bound} AND done > ${bound}), 0)`;
  return `
    WITH sums AS (
      SELECT start_ns, ${overhang('to_ns')} - ${overhang('from_ns')} AS overhang_ns FROM sliced GROUP BY start_ns
    ), outcomes AS (
      SELECT start_ns, kind, count(*) FILTER (counts AND is_ok) AS ok, count(*) FILTER (counts AND NOT is_ok) AS failed FROM sliced GROUP BY ALL
    ), by_kind AS (
      SELECT * REPLACE (unnest(if(kind = 'mixed', ['read', 'write'], [kind])) AS kind), kind = 'mixed' AS is_mixed FROM captured_slices
    ), joined AS ( -- the start is part of the table's key, so the two rows of a mixed slice differ by 1 ns
      SELECT * REPLACE (start_ns + (is_mixed AND kind = 'write')::INTEGER AS start_ns)
      FROM (FROM by_kind LEFT JOIN sums USING (start_ns) LEFT JOIN outcomes USING (start_ns, kind))
    )
    SELECT run_id, ${SLICE_FACTS.map((name) => (/bytes|faults/.test(name) ? `${name}::DOUBLE AS ${name}` : name)).join(', ')},
      coalesce(ok, 0)::DOUBLE AS ok, coalesce(failed, 0)::DOUBLE AS failed,
      round(greatest(0, to_ns - from_ns + coalesce(overhang_ns, 0) / ${workers}) / 1e9, 6) AS seconds
    FROM joined ORDER BY start_ns`;
}

/** The rows of a run in the table `latencies`. */
function quantilesSql(run: string): string {
  const shares = `[${STORED_SHARES.join(', ')}]::DOUBLE[]`;
  return `
    SELECT ${literal(run)} AS run_id, 'all' AS part, kind, unnest(${shares}) AS share, unnest(quantile_disc(done - due, ${shares})) AS since_due_ns,
      unnest(quantile_disc(done - sent, ${shares})) AS since_sent_ns, count(*) AS n, ${LATENCIES.version} AS definition
    FROM sliced WHERE counts AND is_ok GROUP BY kind`;
}

interface Latencies extends Pick<Total, 'kind' | 'mean_ms' | 'p50_ms' | 'p99_ms'> {
  /** The sum of the latencies of all requests, in s. */
  busy_s: number;
  /** The fraction of the latency that passed before a request was sent. */
  queued: number | null;
  /** The rate in the last quarter of the time that counts, relative to that in its first half. */
  trend: number | null;
}

/** Requests that did not succeed count as the slowest. */
const percentileSql = (share: number) =>
  `nullif(quantile_disc(if(is_ok, (done - due) / 1e6, 'Infinity'), ${share}), 'Infinity')`;

const LATENCIES_SQL = `
  SELECT kind, sum(done - due) FILTER (is_ok) / count(*) FILTER (is_ok) / 1e6 AS mean_ms, ${percentileSql(0.5)} AS p50_ms, ${percentileSql(0.99)} AS p99_ms,
    sum(done - due) / 1e9 AS busy_s, sum(sent - due) FILTER (is_ok) / sum(done - due) FILTER (is_ok) AS queued,
    2 * count(*) FILTER (is_ok AND progress >= 0.75) / nullif(count(*) FILTER (is_ok AND progress < 0.5), 0) AS trend
  FROM (
    SELECT *, (until_ns - (to_ns - due)) / total_ns AS progress FROM sliced JOIN (
      SELECT start_ns, sum(to_ns - from_ns) OVER (PARTITION BY kind ORDER BY start_ns)::DOUBLE AS until_ns, sum(to_ns - from_ns) OVER (PARTITION BY kind)::DOUBLE AS total_ns
      FROM captured_slices
    ) USING (start_ns)
  ) WHERE counts GROUP BY kind`;

/** By Little's law, throughput times latency is the number of workers. What is missing waited in the load generator. */
const MIN_BUSY_WORKERS = 0.9;
const MIN_REQUESTS_FOR_P99 = 1000;
/** Within one cycle, the cost of a healthy write in dqlite doubles, which gives a trend of about 0.6. */
const MIN_TREND = 0.55;
const MIN_TREND_S = 5;
/** With fewer, a quarter of the run may hold no request by chance. */
const MIN_TREND_REQUESTS_PER_WORKER = 10;

/** Only dqlite's client makes writes wait for each other, and only these policies do so without batching them. */
function serializesWrites({ database }: Row<'runs'>, policy = 'one-writer'): boolean {
  const name = database ?? 'dqlite';
  const isDqlite = isBuiltIn(name) && databaseDescription(name).speaksDqlite === true;
  return isDqlite && ['one-writer', 'kine-2023'].includes(policy);
}

function totalOf(
  { row: run, events }: RunToIngest,
  slices: readonly Row<'slices'>[],
  allLatencies: readonly Latencies[],
  { hasOneThread, hasLongRequests }: Record<'hasOneThread' | 'hasLongRequests', boolean>,
): Total {
  const sum = (name: 'seconds' | 'ok' | 'failed' | 'load_cores' | 'server_cores') =>
    slices.reduce((total, one) => total + (one[name] ?? 0), 0);
  const kind = slices[0]?.kind ?? 'read';
  const seconds = sum('seconds');
  const isLoadBusy =
    sum('load_cores') >= BUSY_CORES * slices.length &&
    (hasOneThread || sum('load_cores') > 2 * sum('server_cores'));
  const { mix, policy } = JSON.parse(run.client_settings ?? '{}');
  const latencies = allLatencies.find((ofKind) => ofKind.kind === kind);
  const { mean_ms = null, p50_ms = null, p99_ms = null, queued, trend } = latencies ?? {};
  const concurrent = allLatencies.filter((ofKind) => mix || ofKind === latencies);
  const busyWorkers = concurrent.reduce((total, { busy_s }) => total + busy_s, 0) / seconds;
  const leaders = new Set(events.flatMap(({ event, node }) => (event === 'leader_changed' ? node : [])));
  const showsTrend =
    seconds >= MIN_TREND_S && sum('ok') >= MIN_TREND_REQUESTS_PER_WORKER * (run.workers ?? 1);
  const notes = [
    leaders.size > 1 && NOTES.leaderReplaced,
    hasLongRequests && NOTES.longRequests,
    !hasLongRequests &&
      mean_ms !== null &&
      sum('failed') === 0 &&
      busyWorkers < MIN_BUSY_WORKERS * (run.workers ?? 1) &&
      NOTES.generatorWaits,
    kind === 'write' && (queued ?? 0) > 0.5 && serializesWrites(run, policy) && NOTES.queued,
    p99_ms !== null && sum('ok') < MIN_REQUESTS_FOR_P99 && NOTES.fewRequests,
    showsTrend && (trend ?? 1) < MIN_TREND && NOTES.falling,
    isLoadBusy && NOTES.loadIsLimit,
    run.target_role === 'follower' && kind === 'read' && !mix && NOTES.idle,
    isDisturbed(run) && NOTES.disturbed,
  ];
  return {
    mean_ms,
    p50_ms,
    p99_ms,
    kind,
    seconds,
    throughput_per_s: seconds > 0 ? sum('ok') / seconds : 0,
    failed_per_s: seconds > 0 ? sum('failed') / seconds : null,
    note: notes.filter(Boolean).join(NOTE_SEPARATOR) || null,
  };
}
