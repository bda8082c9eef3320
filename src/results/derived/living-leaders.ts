import type { Queryable } from '../core/query.js';
import { USABLE } from '../core/run-filters.js';

/** The measurements of one run in which the leader's process stayed alive and reachable, though it may have lost its leadership. */
export interface LivingLeader {
  scenario: string;
  database: string;
  /** Whether another node became leader after the fault began. */
  replaced: boolean;
  /** The numbers of writes that were due, and of those that succeeded within 1 s. */
  writes: number;
  writes_in_time: number;
}

/** Measures each run during its fault, if any. The caller must leave out faults that kill, freeze or cut off the leader. */
export function livingLeaders(data: Queryable): Promise<LivingLeader[]> {
  return data.query<LivingLeader>(
    `SELECT run_id, scenario, database, failover_s IS NOT NULL AS replaced,
       sum(offered) FILTER (kind = 'write')::INTEGER AS writes, sum(within_1s) FILTER (kind = 'write')::INTEGER AS writes_in_time
     FROM runs JOIN service_levels USING (run_id) JOIN (SELECT run_id, failover_s FROM impact) USING (run_id)
     WHERE ${USABLE} AND from_s = coalesce(inject_at_s, 0) AND to_s = coalesce(lift_at_s, return_at_s, duration_s)
     GROUP BY ALL`,
  );
}
