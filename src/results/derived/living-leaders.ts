import type { Queryable } from '../core/query.js';
import { USABLE } from '../core/setting.js';

/** The measurements of one run in which the leader's process stayed alive and reachable, though it may have lost its leadership. */
export interface LivingLeader {
  scenario: string;
  database: string;
  /** Whether another node became leader after the fault began. */
  replaced: boolean;
  /** The 99th percentile of the latency of writes; null if more than 1 % of the writes did not succeed. */
  p99_write_s: number | null;
}

/** Measures each run during its fault, if any. The caller must leave out faults that kill, freeze or cut off the leader. */
export function livingLeaders(data: Queryable): Promise<LivingLeader[]> {
  return data.query<LivingLeader>(
    `SELECT run_id, scenario, database, failover_s IS NOT NULL AS replaced,
       max(p99_due_ms) FILTER (kind = 'write') / 1000 AS p99_write_s
     FROM runs JOIN service_levels USING (run_id) JOIN (SELECT run_id, failover_s FROM impact) USING (run_id)
     WHERE ${USABLE} AND from_s = coalesce(inject_at_s, 0) AND to_s = coalesce(lift_at_s, duration_s)
     GROUP BY ALL`,
  );
}
