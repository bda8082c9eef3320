import { groupBy } from '../common/group.js';
import { createTable } from '../dataset/append.js';
import type { Catalog } from '../dataset/catalog.js';
import { runId } from '../dataset/schema.js';
import { DISRUPTION, disruptionOf } from '../results/disruption/disruption.js';
import type { Cell, Load } from '../results/disruption/load.js';
import { MET_LOCKS } from '../results/impact.js';
import { LATE_AFTER_S } from '../vocabulary/back.js';
import { FILLING_WORKLOAD, OWN_WORKLOAD } from '../vocabulary/workloads.js';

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

/** SQL for the stored rows that count locks as failures. The oldest datasets have no `seconds`, and so no disruption to correct. */
export const IMPACT_WITH_LOCKS = `stored_impact WHERE definition = 2 AND ${MET_LOCKS}
  AND (disruption_s IS NOT NULL OR healthy_before IS NOT NULL)`;

/** Returns SQL for the stored `impact` with these rows corrected. A disruption that hit no write stays: whole seconds tell it less exactly. */
export function correctedImpactSql(): string {
  const wasRight = 'is_rough AND s.disruption_s > 0 AND coalesce(s.writes_hit, 0) = 0';
  const columns = DISRUPTION.columns.map(({ name }) =>
    name === 'healthy_before' ? `d.${name} AS ${name}` : `if(${wasRight}, s.${name}, d.${name}) AS ${name}`,
  );
  return `WITH corrected AS (
      SELECT s.* REPLACE (${columns.join(', ')}, 3 AS definition) FROM (FROM ${IMPACT_WITH_LOCKS}) s JOIN (
        SELECT *, false AS is_rough FROM ${DISRUPTION.name} UNION ALL BY NAME SELECT *, true AS is_rough FROM disruption_of_seconds
      ) d USING (run_id)
    )
    FROM corrected UNION ALL BY NAME FROM stored_impact ANTI JOIN corrected USING (run_id) ORDER BY run_id`;
}

type RunFacts = Omit<Load, 'cells' | 'requests' | 'longestGapS'> & { run_id: string; gap_s: number };

/** Declares the table that `completedImpactSql` needs. `seconds` and `recovery` must have been declared. */
export function declareDisruptionOfSeconds(catalog: Catalog): void {
  catalog.declareHelper('disruption_of_seconds', async (earlier) => {
    const runs = await earlier.query<RunFacts>(
      `SELECT run_id, duration_s::DOUBLE AS "durationS", (fault_ns - start_ns) / 1e9 AS "faultS", (lift_ns - start_ns) / 1e9 AS "liftS",
         ${LATE_AFTER_S}::DOUBLE AS "lateAfterS", arrivals IS NOT DISTINCT FROM 'open' AS "isOpen", workload = '${OWN_WORKLOAD}' AS "isOwn", workers::INTEGER AS workers,
         workload = '${FILLING_WORKLOAD}' AS "fillsStore", coalesce(longest_gap_s, 0) AS gap_s
       FROM runs JOIN load_times USING (run_id) LEFT JOIN recovery USING (run_id) ANTI JOIN ${DISRUPTION.name} USING (run_id)`,
    );
    const cells = await earlier.query<Cell & { run_id: string }>(
      // the seconds do not tell why writes were refused, so all refusals of such a run count as locks
      `SELECT run_id, second, kind, (offered - locked)::INTEGER AS offered, (s.offered - within_1s - locked)::INTEGER AS late,
         (fail - locked)::INTEGER AS refused
       FROM (SELECT *, if(kind = 'write' AND ${MET_LOCKS}, fail, 0) AS locked FROM seconds WHERE offered > 0 OR served > 0) s
         JOIN runs USING (run_id) ANTI JOIN ${DISRUPTION.name} USING (run_id)
       WHERE second < duration_s ORDER BY run_id, second, kind`,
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
