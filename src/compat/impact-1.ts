import { groupBy } from '../common/group.js';
import { createTable } from '../dataset/append.js';
import type { Catalog } from '../dataset/catalog.js';
import { runId } from '../dataset/schema.js';
import { DISRUPTION, disruptionOf } from '../results/disruption/disruption.js';
import type { Cell, Load } from '../results/disruption/load.js';
import { OWN_WORKLOAD } from '../vocabulary/workloads.js';

/** These columns of `impact` take requests to compute, and have been stored since its first version. */
const KEPT = ['longest_gap_s', 'lost_writes', 'unverified_writes', 'verified_writes'];

/** Returns SQL for `impact` by today's rules. Runs whose requests are not stored get what their other results tell. */
export function completedImpactSql(computed: string): string {
  const columns = [
    ...KEPT.map((name) => `coalesce(c.${name}, s.${name}) AS ${name}`),
    ...DISRUPTION.columns.map(({ name }) => `coalesce(d.${name}, c.${name}) AS ${name}`),
  ];
  return `SELECT c.* REPLACE (${columns.join(', ')})
    FROM (${computed}) c LEFT JOIN stored_impact s USING (run_id) LEFT JOIN disruption_of_seconds d USING (run_id)`;
}

type RunFacts = Omit<Load, 'cells' | 'requests' | 'longestGapS'> & { run_id: string; gap_s: number };

/** Declares the table that `completedImpactSql` needs. `seconds` and `recovery` must have been declared. */
export function declareDisruptionOfSeconds(catalog: Catalog): void {
  catalog.declareHelper('disruption_of_seconds', async (earlier) => {
    const runs = await earlier.query<RunFacts>(
      `SELECT run_id, duration_s::DOUBLE AS "durationS", (fault_ns - start_ns) / 1e9 AS "faultS", (lift_ns - start_ns) / 1e9 AS "liftS",
         arrivals IS NOT DISTINCT FROM 'open' AS "isOpen", workload = '${OWN_WORKLOAD}' AS "isOwn", workers::INTEGER AS workers,
         coalesce(longest_gap_s, 0) AS gap_s
       FROM runs JOIN load_times USING (run_id) LEFT JOIN recovery USING (run_id) ANTI JOIN ${DISRUPTION.name} USING (run_id)`,
    );
    const cells = await earlier.query<Cell & { run_id: string }>(
      `SELECT run_id, second, kind, offered::INTEGER AS offered, (offered - within_1s)::INTEGER AS late, fail::INTEGER AS refused
       FROM seconds JOIN runs USING (run_id) ANTI JOIN ${DISRUPTION.name} USING (run_id) WHERE second < duration_s ORDER BY run_id, second, kind`,
    );
    const byRun = groupBy(cells, ({ run_id }) => run_id);
    const rows = runs
      .filter(({ run_id }) => byRun.has(run_id))
      .map(({ run_id, gap_s, ...run }) => ({
        run_id,
        ...disruptionOf({ ...run, cells: byRun.get(run_id)!, requests: [], longestGapS: () => gap_s }),
      }));
    await createTable(
      earlier.duck,
      { columns: [runId, ...DISRUPTION.columns] },
      'disruption_of_seconds',
      rows,
    );
  });
}
