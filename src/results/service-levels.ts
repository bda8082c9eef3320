import { NO_FAULT } from '../vocabulary/faults.js';
import { FURTHER_COLUMNS, PERCENTILE_FACTS, type Percentile, stemOf } from '../vocabulary/percentiles.js';
import type { Digest } from './core/digest.js';
import { FAULT_ENDS, WINDOW } from './core/fault-ends.js';
import type { Queryable } from './core/query.js';
import { amount, count, kind, result } from './core/result.js';
import { BELOW_LIMIT, MAY_COUNT, ONLY_TOTALS, SETUP_COLUMNS } from './core/run-filters.js';
import { measureWindows, type PlannedWindow } from './core/windows.js';

const STARTS = { due: 'when requests were due', sent: 'when requests were first sent' };

const percentile = <Name extends Percentile, Start extends keyof typeof STARTS>(name: Name, start: Start) =>
  amount(
    `${stemOf(name)}_${start}_ms?`,
    'ms',
    `${name.slice(1)}th percentile of latency, from ${STARTS[start]}. Requests that did not succeed count as the slowest; null if the percentile falls on one of them`,
  );

const FURTHER_PERCENTILES = FURTHER_COLUMNS.map((column) => PERCENTILE_FACTS[column].name);

const TRIALS_WITH_WINDOW = `SELECT *, ${WINDOW} FROM runs WHERE ${MAY_COUNT} AND NOT ${ONLY_TOTALS}`;

/** Version 3 added the windows of runs that never reached their limit. */
const WINDOWS_OF_VERSION_3 = `SELECT from_s, to_s FROM (${TRIALS_WITH_WINDOW}) WHERE ${BELOW_LIMIT} AND (from_s > 0 OR to_s < duration_s)`;

/** A run without a fault is also measured in the window of a run with a fault, if all their settings are equal except those listed here. */
const MAY_DIFFER: readonly string[] = ['node_address', 'client_settings', 'node_settings'];
const HAS_SAME_SETTING = [...SETUP_COLUMNS.filter((name) => !MAY_DIFFER.includes(name)), 'workers']
  .map((name) => `faulty.${name} IS NOT DISTINCT FROM measured.${name}`)
  .join(' AND ');

/** A run that covers less than this share of a window is not measured there. */
export const MIN_COVERAGE = 0.9;

/** SQL with a row for each run and each window of a fault in which the run is measured. */
const PLANNED_WINDOWS = `
  SELECT DISTINCT measured.run_id, faulty.from_s, faulty.to_s
  FROM (${TRIALS_WITH_WINDOW}) faulty JOIN (${TRIALS_WITH_WINDOW}) measured ON ${HAS_SAME_SETTING} AND faulty.fault <> '${NO_FAULT}' AND (measured.fault = '${NO_FAULT}' OR measured.run_id = faulty.run_id)
    AND least(measured.duration_s, faulty.to_s) - faulty.from_s >= ${MIN_COVERAGE} * (faulty.to_s - faulty.from_s)`;

const COLUMNS = [
  amount('from_s', 's', 'Planned start of the window, from the start of the workload'),
  amount('to_s', 's', 'Planned end of the window. 0 to duration_s is the whole run'),
  kind,
  amount('seconds', 's', 'Measured length of the window. That of a fault ends when the fault is lifted'),
  count(
    'served?',
    'Successes that ended in the window, however late; null if the stored count ran past the lift, and cannot be repeated',
  ),
  count('offered?', 'Requests that were due in the window'),
  count('ok?', 'Requests due in the window that succeeded, however late'),
  count('fail?', 'Requests due in the window that failed, and had no effect'),
  count('unknown?', 'Requests due in the window that may have had an effect or not'),
  count('dropped?', 'Requests due in the window that were never sent'),
  count('within_100ms?', 'Requests due in the window that succeeded within 100 ms of when they were due'),
  count('within_1s?', 'Requests due in the window that succeeded within 1 s of when they were due'),
  amount('mean_ms?', 'ms', 'Mean latency of the successes in the window; null if none, or not recorded'),
  percentile('p50', 'due'),
  percentile('p99', 'due'),
  percentile('p50', 'sent'),
  percentile('p99', 'sent'),
  ...FURTHER_PERCENTILES.map((name) => percentile(name, 'due')),
  ...FURTHER_PERCENTILES.map((name) => percentile(name, 'sent')),
] as const;

const WINDOWS: Digest<PlannedWindow> = {
  name: 'digest_windows',
  columns: [...COLUMNS, { name: 'definition', type: 'INTEGER' }],
  inputs: `
    SELECT run_id, from_s, to_s, ((to_s - from_s) * 1e9)::BIGINT::DOUBLE AS "lengthNs", fault_end_ns::DOUBLE AS "faultEndNs",
      if(fault = '${NO_FAULT}' OR from_s <> coalesce(inject_at_s, 0), (from_s * 1e9)::BIGINT, fault_ns - start_ns)::DOUBLE AS "startNs"
    FROM (${PLANNED_WINDOWS} UNION SELECT run_id, 0, duration_s FROM runs WHERE status <> 'failed')
      JOIN runs USING (run_id) JOIN load_times USING (run_id) LEFT JOIN (${FAULT_ENDS}) USING (run_id, from_s, to_s)`,
  rowsOf: measureWindows,
};

/**
 * Throughput and latency of each run, for the whole run and for the window of the fault. A run without a fault is measured in the windows
 * of all faults that it is compared with.
 *
 * A closed loop needs two rules of its own:
 *
 * - The window begins once every worker has begun to read, because the 2022 benchmark, a closed loop, first writes its keys. If some
 *   workers read and others never do, the run has no row. This rule is not for an own load, whose workers may have different jobs.
 * - Latency includes requests that were due before the window, but still under way in it. Workers send nothing while they wait, so these
 *   requests may be the only ones that show an outage.
 */
export const serviceLevels = result({
  name: 'service_levels',
  version: 3,
  minVersion: 1,
  row: 'a window of a run, for reads or for writes',
  key: ['from_s', 'to_s', 'kind'],
  columns: COLUMNS,
  digests: [WINDOWS],
  perRun: `SELECT * REPLACE (if((from_s, to_s) IN (${WINDOWS_OF_VERSION_3}), 3, definition) AS definition) FROM digest_windows`,
});

/** Finds runs whose row for the window of a fault is missing and cannot be computed, because their requests are not stored. */
export async function runsMissingWindows(data: Queryable): Promise<string[]> {
  const rows = await data.query<{ run_id: string }>(
    `SELECT DISTINCT run_id FROM (${PLANNED_WINDOWS}) p
     WHERE run_id NOT IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts)
       AND NOT EXISTS (FROM service_levels s WHERE s.run_id = p.run_id AND s.from_s = p.from_s AND s.to_s = p.to_s)
     ORDER BY run_id`,
  );
  return rows.map(({ run_id }) => run_id);
}
