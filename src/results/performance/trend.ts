// Finds settings whose mean hides that throughput changed during their runs.

import { FAULT_ENDS, WINDOW } from '../core/fault-ends.js';
import { meanOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { pairedRatio } from './ratio.js';

/** Successes per second in the first half, and in the last quarter, of the whole seconds that count. */
interface Ends {
  run_id: string;
  kind: string;
  early: number;
  late: number;
}

const MIN_SECONDS = 8;
/** With fewer requests in both parts, a change can be the chance of counting. */
const MIN_REQUESTS = 200;
const MIN_CHANGE = 0.15;
/** One trial has no interval, and a machine's own speed wanders. */
const MIN_CHANGE_OF_ONE_TRIAL = 0.3;

const ENDS = `
  WITH counted AS (
    SELECT run_id, kind, coalesce(fault_end_ns / 1e9, to_s) AS end_s, ceil(end_s - s.seconds) AS first, floor(end_s) AS stop,
      (stop - first)::INTEGER // 2 AS half, (stop - first)::INTEGER // 4 AS quarter
    FROM (SELECT run_id, ${WINDOW} FROM runs) JOIN service_levels s USING (run_id, from_s, to_s)
      LEFT JOIN (${FAULT_ENDS}) USING (run_id, from_s, to_s)
    WHERE stop - first >= ${MIN_SECONDS}
  )
  SELECT run_id, kind,
    sum(if(second >= first AND second < first + half, coalesce(served, ok), 0)) / half AS early,
    sum(if(second >= stop - quarter AND second < stop, coalesce(served, ok), 0)) / quarter AS late
  FROM seconds JOIN counted USING (run_id, kind)
  GROUP BY run_id, kind, half, quarter HAVING early * half + late * quarter >= ${MIN_REQUESTS}`;

/** Gives the throughput in the last quarter of some trials, as a share of that in their first half. Undefined without a clear change. */
export type TrendFinder = (trials: readonly { run_id: string }[], kind: string) => number | undefined;

export async function trendFinder(data: Queryable): Promise<TrendFinder> {
  // whole seconds are never more than those of their window
  const longWindows = await data.query(
    `SELECT 1 FROM service_levels WHERE seconds > ${MIN_SECONDS - 1} LIMIT 1`,
  );
  const rows = longWindows.length > 0 ? await data.query<Ends>(ENDS) : [];
  const byRun = new Map(rows.map((row) => [`${row.run_id}\n${row.kind}`, row]));
  return (trials, kind) => {
    const ends = trials.flatMap(({ run_id }) => byRun.get(`${run_id}\n${kind}`) ?? []);
    if (ends.length === 0) return undefined;
    const early = ends.map((one) => one.early);
    if (meanOf(early) === 0) return Infinity;
    const { value, low, high } = pairedRatio(
      ends.map((one) => one.late),
      early,
    );
    const change = 1 - Math.min(value, 1 / value);
    const isCertain = low !== null && high !== null && (high < 1 || low > 1);
    const isLargeInAll = ends.every(
      ({ early, late }) => (value < 1 ? late / early : early / late) <= 1 - MIN_CHANGE_OF_ONE_TRIAL,
    );
    return isLargeInAll || (isCertain && change >= MIN_CHANGE) ? value : undefined;
  };
}
