// What became of the requests that were due at each time of a run.

import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { cachedQuery, type Queryable } from '../core/query.js';
import type { AlignedRun, TimeRange } from './time-series.js';

export interface SentBin {
  fromS: number;
  toS: number;
  sent: number;
  /** Those that succeeded, but not within the latency threshold. */
  late: number;
  failed: number;
}

const IN_RANGE = '"toS" > $first::DOUBLE AND "fromS" < $last::DOUBLE ORDER BY "fromS"';

const OF_REQUESTS = `
  SELECT bin * $step::DOUBLE AS "fromS", (bin + 1) * $step::DOUBLE AS "toS", count(*)::DOUBLE AS sent,
    (count(*) FILTER (outcome = 'ok' AND latency_ms > ${1000 * LATE_AFTER_S}))::DOUBLE AS late,
    (count(*) FILTER (outcome <> 'ok' AND reason IS DISTINCT FROM 'run_ended'))::DOUBLE AS failed
  FROM (SELECT *, floor((due_s - $zero::DOUBLE) / $step::DOUBLE + 1e-9) AS bin FROM requests WHERE run_id = $run)
  GROUP BY bin`;

/** The last second is left out, because this table counts the requests that the end of the run cut off as failed. */
const OF_SECONDS = `
  SELECT second - $zero::DOUBLE AS "fromS", "fromS" + 1 AS "toS", sum(offered)::DOUBLE AS sent,
    sum(ok - within_1s)::DOUBLE AS late, sum(offered - ok)::DOUBLE AS failed
  FROM seconds JOIN runs USING (run_id) WHERE run_id = $run AND second + 1 < duration_s GROUP BY second`;

/** A run without stored requests has bins of one second. A time in which nothing was sent may have no bin. */
export async function sentRequests(
  data: Queryable,
  { run, zeroS }: AlignedRun,
  [fromS, toS]: TimeRange,
  stepS: number,
): Promise<SentBin[]> {
  const values = { run: run.run_id, zero: String(zeroS), first: String(fromS), last: String(toS) };
  const ofRequests = await cachedQuery<SentBin>(data, `FROM (${OF_REQUESTS}) WHERE ${IN_RANGE}`, {
    ...values,
    step: String(stepS),
  });
  return ofRequests.length > 0 ? ofRequests : data.query(`FROM (${OF_SECONDS}) WHERE ${IN_RANGE}`, values);
}
