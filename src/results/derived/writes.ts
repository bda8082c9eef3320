import { cached } from '../core/query.js';
import { NOT_REPLACED } from '../core/run-filters.js';

/** The writes of a run, and the rows that were found after it. */
export interface RunWrites {
  run_id: string;
  acknowledged: number;
  /** Writes that were refused because another one was in progress. */
  locked: number;
  tried: number;
  /** Rows in the database after the run, when the cluster had a quorum again. Null if the rows were not counted. */
  rows_found: number | null;
  /** At least this many acknowledged writes are missing. Rows of writes in doubt may hide further losses. */
  lost: number;
}

/** Counts the writes of each complete run, unless a rerun replaced it. Counts are 0 unless the 2022 benchmark made the load. */
export const runWrites = cached((data) =>
  data.query<RunWrites>(
    `SELECT runs.run_id, coalesce(sum(n) FILTER (outcome = 'ok'), 0)::DOUBLE AS acknowledged,
       coalesce(sum(n) FILTER (error_class = 'locked'), 0)::DOUBLE AS locked,
       coalesce(sum(n), 0)::DOUBLE AS tried, rows_found,
       if(sum(n) > 0, greatest(acknowledged - rows_found, 0), 0) AS lost
     FROM runs LEFT JOIN errors ON errors.run_id = runs.run_id AND kind = 'write' AND driver_role <> 'client'
     WHERE status = 'complete' AND ${NOT_REPLACED} GROUP BY runs.run_id, rows_found ORDER BY runs.run_id`,
  ),
);
