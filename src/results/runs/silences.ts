// When the longest time without a response began and ended. The table `impact` has only its length.

import { hasFlag } from '../../vocabulary/flags.js';
import { cachedQuery, type Queryable } from '../core/query.js';
import type { AlignedRun, TimeRange } from './time-series.js';

/** A shorter time without a response also occurs in healthy runs. */
export const MIN_SILENCE_S = 0.25;

/** A request ends in the middle of its nanosecond, as in the bins, and the silence keeps clear of it. */
const SILENCE_SQL = `
  WITH successes AS (
    SELECT round(1e9 * (due_s - $zero::DOUBLE) + done_ns - due_ns) + 0.5 AS time_ns FROM requests
    WHERE run_id = $run AND outcome = 'ok' AND time_ns BETWEEN 1e9 * $first::DOUBLE AND 1e9 * $last::DOUBLE
  ), bins AS (
    -- no silence fits into a bin, so only the bins have to be sorted
    SELECT min(time_ns) AS first_ns, max(time_ns) AS last_ns
    FROM (FROM successes UNION ALL VALUES (1e9 * $first::DOUBLE - 0.25), (1e9 * $last::DOUBLE + 0.25))
    GROUP BY floor(time_ns / ${(1e9 * MIN_SILENCE_S) / 2})
  ), gaps AS (
    SELECT (lag(last_ns) OVER (ORDER BY first_ns) + 0.25) / 1e9 AS "fromS", (first_ns - 0.25) / 1e9 AS "toS" FROM bins
  )
  FROM gaps WHERE "fromS" IS NOT NULL AND EXISTS (FROM requests WHERE run_id = $run)
  ORDER BY abs("toS" - "fromS" - $length::DOUBLE), "fromS" LIMIT 1`;

/**
 * Finds the time of that length without a success, after `faultS`. All times are on the run's aligned axis.
 * Undefined if it is short, or if the run has no requests with exact times.
 */
export async function silenceOf(
  data: Queryable,
  { run, zeroS }: AlignedRun,
  faultS: number,
  lengthS: number,
): Promise<TimeRange | undefined> {
  if (lengthS < MIN_SILENCE_S || hasFlag(run, 'whole_seconds')) return undefined;
  const times = { zero: zeroS, first: faultS, last: run.duration_s - zeroS, length: lengthS };
  const values = Object.fromEntries(Object.entries(times).map(([name, seconds]) => [name, String(seconds)]));
  const [gap] = await cachedQuery<Record<'fromS' | 'toS', number>>(data, SILENCE_SQL, {
    ...values,
    run: run.run_id,
  });
  return gap && [gap.fromS, gap.toS];
}
