import { CONTROL_FAULT } from '../../src/vocabulary/faults.js';
import { occasionOf } from '../../src/vocabulary/node-losses.js';
import { OWN_WORKLOAD } from '../../src/vocabulary/workloads.js';
import { ownFaultOf, type PlannedRun } from '../model/planned-run.js';
import { systemOf } from '../model/system.js';
import { fileSystemOf } from '../planning/disks.js';
import { faultColumns } from '../planning/fault-columns.js';
import { partName } from '../planning/part.js';
import type { Campaign } from './campaign.js';

/** Returns the columns of the table `runs` that are known before a run begins. */
export function plannedColumns(planned: PlannedRun, { name, seed, runtime, part }: Campaign) {
  const { run_id, scenario, workload, workers, trial, block, position, client } = planned;
  const { address: _, ...settings } = planned.nodeSettings ?? {};
  const { database, label, debian, promises, mayLoseWrites } = systemOf(planned);
  const own = ownFaultOf(planned);
  const isControl =
    scenario === CONTROL_FAULT && planned.faults.length === 0 && planned.comparedFaults !== undefined;
  const occasions = planned.faults.map(({ kind }) => occasionOf(own?.scenario ?? kind));
  const isLossAllowed =
    typeof mayLoseWrites === 'boolean' ? mayLoseWrites : occasions.some((one) => mayLoseWrites.includes(one));
  return {
    run_id,
    campaign: name,
    scenario,
    workload,
    workers,
    trial,
    block,
    position,
    seed,
    runtime,
    ...faultColumns(planned.faults),
    ...(own && { fault: own.label }),
    ...(isControl && { fault: CONTROL_FAULT }),
    file_system: fileSystemOf(planned, runtime),
    duration_s: planned.durationS,
    node_settings: Object.keys(settings).length > 0 ? JSON.stringify(settings) : null,
    consistency_expected: client ? (planned.consistency ?? promises) : null,
    // a scenario that expects no consistency does not expect writes to last either
    may_lose_writes: planned.consistency === 'none' ? null : isLossAllowed,
    arrivals: client?.arrivals ?? null,
    client_settings: client ? JSON.stringify(client) : null,
    part: part ? partName(part) : null,
    plan: part?.plan ?? null,
    plan_blocks: part?.blocks ?? null,
    database,
    database_label: label,
    debian_release: debian,
    // only the files of a stack's own load tell whether it kept a schedule
    ...(planned.stack?.load && {
      workload: OWN_WORKLOAD as typeof OWN_WORKLOAD,
      arrivals: null,
      client_settings: null,
    }),
  };
}
