import { groupBy } from '../common/group.js';
import { createTable } from '../dataset/append.js';
import type { Catalog } from '../dataset/catalog.js';
import { runId } from '../dataset/schema.js';
import { impact } from '../results/impact.js';
import type { Cell, Load } from '../results/outage/load.js';
import { OUTAGE, OUTAGE_COLUMNS, outageOf } from '../results/outage/outage.js';
import { LATE_AFTER_S } from '../vocabulary/recovery.js';
import { FILLING_WORKLOAD, OWN_WORKLOAD } from '../vocabulary/workloads.js';

/** These columns of `impact` take requests to compute, and have not changed since they were first stored. */
const KEPT = [
  'longest_gap_s',
  ...['lost', 'unverified', 'verified', 'unreadable', 'abandoned'].map((name) => `${name}_writes`),
];
/** From this version on, a row has more than the seconds of its run can show, so a run without requests keeps it whole. */
const COMPLETE_VERSION = 4;
const OF_LENGTH = ['disruption_s', 'reads_hit', 'writes_hit', 'requests_hit', 'longest_down_s'];
const OF_END = ['recovered', 'back_s', 'until_lift'];

/** Version 5 missed the silences of slow probes, and took zeros of a sparse series for outages. Stated outages have not changed. */
export const OUTDATED_OWN_LOADS = `stored_impact JOIN memory.main.runs USING (run_id) ANTI JOIN stated_outages USING (run_id)
  WHERE definition = 5 AND workload = '${OWN_WORKLOAD}'`;

/** SQL for the runs in which the writers of the 2022 benchmark met each other's locks. Version 2 took that for a disruption. */
const MET_LOCKS = `run_id IN (SELECT run_id FROM errors WHERE reason = 'busy' AND error_class <> 'none')`;

/**
 * Returns SQL for `impact` by today's rules. A run whose requests are not stored gets what its seconds tell, but keeps a stored disruption
 * that they do not contradict, because that is more exact. They cannot contradict that of a closed loop, whose waits they do not show,
 * and a doubt about the end may only come from their roughness.
 */
export function completedImpactSql(computed: string): string {
  const sourceOf = (name: string) => {
    if (OF_LENGTH.includes(name)) return `if(keeps_length, s.${name}, d.${name})`;
    if (OF_END.includes(name)) return `if(keeps_end, s.${name}, d.${name})`;
    if (name === 'healthy_before') return `if(counted_locks, d.${name}, coalesce(s.${name}, d.${name}))`;
    return `if(keeps_end AND s.recovered <> d.recovered, NULL, d.${name})`;
  };
  const columns = [
    ...KEPT.map((name) => `coalesce(c.${name}, s.${name}) AS ${name}`),
    ...OUTAGE_COLUMNS.map(({ name }) => `if(d.run_id IS NULL, c.${name}, ${sourceOf(name)}) AS ${name}`),
  ];
  return `WITH judged AS (
      SELECT run_id, s.definition = 2 AND met_locks AS counted_locks, arrivals IS DISTINCT FROM 'open' AS is_closed,
        if(counted_locks, s.disruption_s > 0 AND coalesce(s.writes_hit, 0) = 0,
          s.disruption_s IS NOT NULL AND (is_closed OR abs(s.disruption_s - d.disruption_s) <= 2 + 0.1 * s.disruption_s)) AS keeps_length,
        keeps_length AND (is_closed OR s.recovered = d.recovered OR d.ending IN ('unclear', 'too short')) AS keeps_end
      FROM stored_impact s JOIN disruption_of_seconds d USING (run_id)
        JOIN (SELECT run_id, arrivals, ${MET_LOCKS} AS met_locks FROM runs) USING (run_id)
    ), kept AS (
      FROM stored_impact SEMI JOIN disruption_of_seconds USING (run_id) WHERE definition >= ${COMPLETE_VERSION}
    )
    SELECT * REPLACE (${impact.version} AS definition) FROM kept UNION ALL BY NAME
    SELECT c.* REPLACE (${columns.join(', ')}) FROM (${computed}) c LEFT JOIN stored_impact s ON s.run_id = c.run_id
      LEFT JOIN disruption_of_seconds d ON d.run_id = c.run_id LEFT JOIN judged ON judged.run_id = c.run_id
    WHERE c.run_id NOT IN (SELECT run_id FROM kept UNION SELECT run_id FROM run_totals ANTI JOIN series_summary USING (run_id) ANTI JOIN stated_outages USING (run_id))`;
}

type RunFacts = Omit<Load, 'cells' | 'requests' | 'longestGapS'> & { run_id: string; gap_s: number };

/** Declares the table that `completedImpactSql` needs. `seconds` and `recovery` must have been declared. */
export function declareDisruptionOfSeconds(catalog: Catalog): void {
  catalog.declareHelper('disruption_of_seconds', async (earlier) => {
    const runs = await earlier.query<RunFacts>(
      `SELECT run_id, duration_s::DOUBLE AS "durationS", (fault_ns - start_ns) / 1e9 AS "faultS", (lift_ns - start_ns) / 1e9 AS "liftS",
         ${LATE_AFTER_S}::DOUBLE AS "lateAfterS", arrivals IS NOT DISTINCT FROM 'open' AS "isOpen", workload = '${OWN_WORKLOAD}' AS "isOwn", workers::INTEGER AS workers,
         workload = '${FILLING_WORKLOAD}' AS "fillsStore", coalesce(longest_gap_s, 0) AS gap_s
       FROM runs JOIN load_times USING (run_id) LEFT JOIN recovery USING (run_id) ANTI JOIN ${OUTAGE.name} USING (run_id)`,
    );
    const cells = await earlier.query<Cell & { run_id: string }>(
      // the seconds do not tell why writes were refused, so all refusals of such a run count as locks
      `SELECT run_id, second, kind, (offered - locked)::INTEGER AS offered, (s.offered - within_1s - locked)::INTEGER AS late,
         (fail - locked)::INTEGER AS refused, (ok - within_1s)::INTEGER AS slow
       FROM (SELECT *, if(kind = 'write' AND ${MET_LOCKS}, fail, 0) AS locked FROM seconds WHERE offered > 0 OR served > 0) s
         JOIN runs USING (run_id) ANTI JOIN ${OUTAGE.name} USING (run_id)
       WHERE second < duration_s ORDER BY run_id, second, kind`,
    );
    const byRun = groupBy(cells, ({ run_id }) => run_id);
    const rows = runs
      .filter(({ run_id }) => byRun.has(run_id))
      .map(({ run_id, gap_s, ...run }) => ({
        run_id,
        ...outageOf({ ...run, cells: byRun.get(run_id)!, requests: [], longestGapS: () => gap_s }),
      }));
    await createTable(earlier.duck, { columns: [runId, ...OUTAGE_COLUMNS] }, 'disruption_of_seconds', rows);
  });
}
