import type { Queryable } from '../core/query.js';

/** Whether the loads of any two runs were on at the same time. A run that another one replaces does not count. */
export async function hasRunsSideBySide(data: Queryable): Promise<boolean> {
  const overlaps = await data.query(
    `SELECT run_id FROM load_times JOIN runs USING (run_id) WHERE status <> 'failed' AND repeated IS NOT TRUE
     QUALIFY start_ns < lag(end_ns) OVER (ORDER BY start_ns)`,
  );
  return overlaps.length > 0;
}
