import { checkedWritesSql } from '../../dataset/checked-writes.js';
import type { RequestKind } from '../../vocabulary/attempts.js';
import { cachedQuery, MissingData, type Queryable } from '../core/query.js';
import { STORED_HEAT } from '../latency-heat.js';
import type { RunDetails } from './run.js';

export interface RequestPoint {
  /** Null if the dataset has only counts of requests. */
  kind: RequestKind | null;
  due_s: number;
  /** Latency from when the request was due; null if the request did not succeed. */
  wait_ms: number | null;
}

/** The cells into which the plot is divided: columns of time, and rows for each power of ten of latency. */
const GRID = { columns: 160, rowsPerDecade: 8 };

/**
 * SQL for requests that did not succeed, but that the plot should not show as failures. Their reasons are:
 * - `busy`: another write or a checkpoint was in progress. The worker of the 2022 benchmark then sends a new write at once.
 * - `run_ended`, for a request due in the last second: the run ended before the answer came.
 */
export const isHarmlessSql = (dueS: string, lengthS: string): string =>
  `done_ns IS NULL AND (reason = 'busy' OR reason = 'run_ended' AND ${dueS} > ${lengthS} - 1)`;

/**
 * Selects one request in each cell of a grid, so that a plot has few points but still shows rare requests.
 * The top cell of a column gives its slowest. The others give an arbitrary one, because their slowest would line up in bands.
 */
export async function requestPoints(data: Queryable, run: RunDetails): Promise<RequestPoint[]> {
  const points = await cachedQuery<RequestPoint>(
    data,
    `WITH waits AS (
       SELECT kind, (due_ns - $start::BIGINT) / 1e9 AS due_s, if(outcome = 'ok', greatest(done_ns - due_ns, 1000) / 1e6, NULL) AS wait_ms
       FROM requests WHERE run_id = $run AND (${isHarmlessSql('(due_ns - $start::BIGINT) / 1e9', '$length')}) IS NOT TRUE
     ), cells AS (
       SELECT kind, floor(due_s / $length * ${GRID.columns}) AS grid_column, max(struct_pack(wait_ms, due_s)) AS slowest,
         arg_min(struct_pack(wait_ms, due_s), hash(due_s, wait_ms)) AS arbitrary
       FROM waits WHERE due_s BETWEEN 0 AND $length
       GROUP BY kind, grid_column, floor(log10(wait_ms) * ${GRID.rowsPerDecade})
     ), selected AS (
       SELECT kind, if(slowest.wait_ms < max(slowest.wait_ms) OVER (PARTITION BY kind, grid_column), arbitrary, slowest) AS request
       FROM cells
     )
     SELECT kind, request.due_s AS due_s, request.wait_ms AS wait_ms FROM selected ORDER BY ALL`,
    { run: run.run_id, start: run.start_ns, length: run.duration_s },
  );
  if (points.length > 0) return points;
  // if the dataset lacks the requests of this run, each cell of its heat map becomes four points
  const cells = await heatCells(data, run);
  if (cells.length === 0) throw new MissingData(`neither requests nor a heat map of run ${run.run_id}`);
  return cells.flatMap(({ time_s, width_s, from_ms, to_ms }) => {
    const wait_ms = Math.sqrt(from_ms * to_ms);
    // the heat map has the time at which requests succeeded, so subtract the latency to get when they were due
    return [0.125, 0.375, 0.625, 0.875].map((fraction) => ({
      kind: null,
      due_s: Math.max(0, time_s + fraction * width_s - wait_ms / 1000),
      wait_ms,
    }));
  });
}

export function heatCells(data: Queryable, { run_id }: RunDetails) {
  return data.query<Record<'time_s' | 'width_s' | 'from_ms' | 'to_ms' | 'operations', number>>(
    `SELECT time_s, width_s, from_ms, to_ms, operations::DOUBLE AS operations FROM ${STORED_HEAT}
     WHERE run_id = $run ORDER BY time_s, from_ms`,
    { run: run_id },
  );
}

/** Returns every acknowledged write that later reads prove to be gone. Empty if the dataset lacks the requests of the run. */
export function lostWritePoints(data: Queryable, run: RunDetails): Promise<RequestPoint[]> {
  return data.query<RequestPoint>(
    `SELECT 'write' AS kind, (due_ns - $start::BIGINT) / 1e9 AS due_s, greatest(done_ns - due_ns, 1000) / 1e6 AS wait_ms
     FROM (${checkedWritesSql('run_id = $run')}) WHERE status = 'lost' ORDER BY ALL`,
    { run: run.run_id, start: run.start_ns },
  );
}
