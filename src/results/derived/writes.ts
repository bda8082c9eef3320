import { cached } from '../core/query.js';
import { NOT_REPEATED } from '../core/setting.js';

/** The writes of a run, and the rows that were found after it. */
export interface RunWrites {
  run_id: string;
  scenario: string;
  acknowledged: number;
  /** Writes that were refused because another one was in progress. */
  locked: number;
  /** Writes that may or may not have happened. */
  in_doubt: number;
  tried: number;
  /** Rows in the database after the run, when the cluster had a quorum again. Null if the rows were not counted. */
  rows_found: number | null;
  /** At least this many acknowledged writes are missing. Rows of writes in doubt may hide further losses. */
  lost: number;
  /** Rows found beyond the number of writes that were acknowledged or in doubt. */
  unexplained: number;
}

/** Counts the writes of each complete run that was not repeated, sorted by run_id. Counts are 0 unless the 2022 benchmark made the load. */
export const runWrites = cached((data) =>
  data.query<RunWrites>(
    `WITH write_counts AS (
       SELECT run_id, coalesce(sum(n) FILTER (outcome = 'ok'), 0) AS acknowledged,
         coalesce(sum(n) FILTER (error_class = 'locked'), 0) AS locked,
         coalesce(sum(n) FILTER (outcome = 'unknown'), 0) AS in_doubt,
         coalesce(sum(n), 0) AS tried
       FROM errors JOIN runs USING (run_id) WHERE kind = 'write' AND driver_role <> 'client' GROUP BY run_id
     )
     SELECT run_id, scenario, coalesce(acknowledged, 0)::DOUBLE AS acknowledged, coalesce(locked, 0)::DOUBLE AS locked,
       coalesce(in_doubt, 0)::DOUBLE AS in_doubt, coalesce(tried, 0)::DOUBLE AS tried, rows_found,
       greatest(coalesce(acknowledged - rows_found, 0), 0)::DOUBLE AS lost,
       greatest(coalesce(rows_found - acknowledged - in_doubt, 0), 0)::DOUBLE AS unexplained
     FROM runs LEFT JOIN write_counts USING (run_id) WHERE status = 'complete' AND ${NOT_REPEATED} ORDER BY run_id`,
  ),
);
