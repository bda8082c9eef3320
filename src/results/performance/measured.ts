// The numbers in a row of `performance`.

import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { NOTES } from '../../vocabulary/notes.js';
import { WINDOW } from '../core/fault-ends.js';
import { cached } from '../core/query.js';
import type { PerformanceRow, Statistic } from './table.js';

export interface Measured extends Pick<PerformanceRow, 'run_id' | 'kind' | 'seconds' | 'note' | Statistic> {
  /** The share of the successes that took over 1 s; null if that is not known. */
  late: number | null;
  run_flags: string | null;
}

const ifTimed = (latency: string) => `if(contains(run_flags, 'no_latency'), NULL, ${latency})`;

const FROM_REQUESTS = `
  WITH planned AS (
    SELECT run_id, workload, duration_s, run_flags, ${WINDOW} FROM runs WHERE fault <> '${NO_FAULT}'
    UNION ALL -- the whole run; but of some baselines, the oldest datasets only kept the windows of their faults
    SELECT run_id, workload, duration_s, run_flags, from_s, to_s FROM runs JOIN service_levels USING (run_id) WHERE fault = '${NO_FAULT}'
    QUALIFY row_number() OVER (PARTITION BY run_id ORDER BY (from_s = 0 AND to_s = duration_s) DESC, to_s - from_s DESC, from_s) = 1
  ), cut_off AS ( -- the end of the 2022 benchmark cuts requests off, which is no failure
    SELECT run_id, kind, sum(n) AS cut FROM errors WHERE reason = 'run_ended' GROUP BY ALL
  )
  SELECT run_id, kind, run_flags, s.seconds, served / s.seconds AS throughput_per_s,
    (offered - ok - least(unknown, if(to_s = duration_s, coalesce(cut, 0), 0))) / s.seconds AS failed_per_s,
    ${ifTimed('mean_ms')} AS mean_ms, ${ifTimed('p50_due_ms')} AS p50_ms, ${ifTimed('p99_due_ms')} AS p99_ms,
    1 - within_1s / nullif(ok, 0) AS late, if(served IS NULL, '${NOTES.withdrawn}', NULL) AS note
  FROM planned JOIN service_levels s USING (run_id, from_s, to_s) LEFT JOIN cut_off USING (run_id, kind)
  WHERE NOT (workload = 'write100-then-read' AND kind = 'write') -- these writes only fill the store`;

/** What each run achieved while its fault lasted, or throughout if it has none. */
export const measuredByRun = cached(async (data) => {
  const rows = await data.query<Measured>(
    `FROM (${FROM_REQUESTS}\n UNION ALL BY NAME FROM run_totals) ORDER BY run_id, kind`,
  );
  return groupBy(rows, ({ run_id }) => run_id);
});
