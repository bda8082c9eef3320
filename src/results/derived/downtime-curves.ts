import { groupBy } from '../../common/group.js';
import { sumOf } from '../core/interval.js';
import { LATE_SECONDS_SQL } from '../core/late-seconds.js';
import { cached, type Queryable } from '../core/query.js';
import { type Impact, outageS } from './impacts.js';

/** A curve has this share from `s` seconds after the fault until its next step. The last step has the share 0. */
export interface Step {
  s: number;
  share: number;
}

const lateSecondsByRun = cached(async (data) => {
  const rows = await data.query<Step & { run_id: string; length_s: number }>(
    `SELECT run_id, second - floor(fault_s) AS s, length_s, late_share AS share FROM (${LATE_SECONDS_SQL})
     WHERE late_share > 0 AND NOT is_return ORDER BY run_id, s`,
  );
  return groupBy(rows, ({ run_id }) => run_id);
});

/**
 * Returns the share of requests that were not served in time, as the mean of all trials. For a closed loop, which sends nothing while it
 * waits, the curve is the share of trials that were disrupted for so long.
 */
export async function downtimeCurve(data: Queryable, { runs, estimates }: Impact): Promise<Step[]> {
  const byRun = await lateSecondsByRun(data);
  const spans = estimates.downtime_s
    ? runs.flatMap(({ run_id }) => byRun.get(run_id) ?? [])
    : runs.map((run) => ({ s: 0, length_s: outageS(run), share: 1 }));
  const times = [...new Set([0, ...spans.flatMap(({ s, length_s }) => [s, s + length_s])])];
  return times
    .sort((a, b) => a - b)
    .map((s) => {
      const current = spans.filter((span) => span.s <= s && s < span.s + span.length_s);
      return { s, share: sumOf(current.map(({ share }) => share)) / runs.length };
    })
    .filter(({ share }, i, all) => share !== all[i - 1]?.share);
}
