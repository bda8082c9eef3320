import { CONTROL_FAULT, FAULTS } from '../../src/vocabulary/faults.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import type { PlannedFault, PlannedRun } from '../model/planned-run.js';
import type { MachineFacts, RuntimeProvenance } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import type { KnownColumns } from '../study/capture.js';
import { configurationsOf, designOf, type StudyConfiguration } from '../study/configurations.js';
import { clientSettingsOf, type Design } from '../study/design.js';
import type { MeasuredRun } from '../study/measure-clusters.js';
import type { Campaign } from './campaign.js';
import { machineColumns } from './machines.js';
import { plannedColumns } from './planned-columns.js';

/** Describes a trial of a configuration as a run, whose fault lasts throughout. A trial of the study is a block. */
export function studyColumns(
  { configuration, severity }: MeasuredRun,
  system: Pick<PlannedRun, 'release' | 'stack' | 'trial'>,
  campaign: Campaign,
  provenance: RuntimeProvenance,
  remoteMachines: readonly MachineFacts[],
): KnownColumns {
  const design = designOf(campaign.study ?? {});
  const planned = plannedRunOf(configuration, severity, system, design);
  return {
    ...provenance,
    ...plannedColumns(planned, campaign),
    ...(configuration.scenario === CONTROL_FAULT && { fault: CONTROL_FAULT }),
    ...machineColumns(planned, remoteMachines),
    position: null,
    return_at_s: null,
    offered_per_s: null,
    capacity_per_s: null,
    node_address: design.nodes?.address ?? 'stays',
    repeated: false,
    source: 'measured',
  };
}

/** A run for each fault of a campaign's study, to check beforehand that the systems and the machine can inject it. */
export function faultsOfStudy({ study, runs }: Pick<Campaign, 'study' | 'runs'>): PlannedRun[] {
  if (!study) return [];
  return runs.flatMap((run) =>
    configurationsOf(systemOf(run), study).map((configuration) =>
      plannedRunOf(configuration, null, run, designOf(study)),
    ),
  );
}

function plannedRunOf(
  { name, scenario, workers, fault }: StudyConfiguration,
  severity: number | null,
  { release, stack, trial }: Pick<PlannedRun, 'release' | 'stack' | 'trial'>,
  design: Design,
): PlannedRun {
  const faults: PlannedFault[] = [];
  if (fault)
    faults.push({
      kind: fault.kind,
      target: fault.role,
      severity,
      unit: FAULTS[fault.kind].unit,
      injectAtS: 0,
      liftAtS: null,
    });
  const releaseParts = release === DEFAULT_RELEASE ? [] : [release];
  return {
    run_id: [name, `w${String(workers).padStart(2, '0')}`, ...releaseParts, `t${trial}`].join('-'),
    ...{ scenario, release, stack, workers, faults, trial, block: trial, position: 1 },
    ...{ workload: 'reads', durationS: 0, driverRole: 'client' },
    client: clientSettingsOf(systemOf({ release, stack }), design),
    nodeSettings: design.nodes,
  };
}
