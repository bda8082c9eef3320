import { FAULTS } from '../../src/vocabulary/faults.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import type { PlannedFault, PlannedRun } from '../model/planned-run.js';
import type { RuntimeProvenance } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import type { KnownColumns } from '../study/capture.js';
import { clientSettingsOf } from '../study/settings.js';
import type { Outcome } from '../study/sitting.js';
import type { Campaign } from './campaign.js';
import { hostFacts } from './host-facts.js';
import { plannedColumns } from './planned-columns.js';

/** Describes a trial of a setting as a run, whose fault lasts throughout. A trial of the study is a block. */
export function studyColumns(
  { setting: { name, scenario, workers, fault }, severity }: Outcome,
  { release, stack, trial }: Pick<PlannedRun, 'release' | 'stack' | 'trial'>,
  campaign: Campaign,
  provenance: RuntimeProvenance,
): KnownColumns {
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
  const planned: PlannedRun = {
    run_id: [name, `w${String(workers).padStart(2, '0')}`, ...releaseParts, `t${trial}`].join('-'),
    ...{ scenario, release, stack, workers, faults, trial, block: trial, position: 1 },
    ...{ workload: 'reads', durationS: 0, driverRole: 'client' },
    client: clientSettingsOf(systemOf({ release, stack })),
  };
  return {
    ...provenance,
    ...plannedColumns(planned, campaign),
    ...hostFacts(),
    position: null,
    return_at_s: null,
    offered_per_s: null,
    capacity_per_s: null,
    node_address: 'stays',
    repeated: false,
    source: 'measured',
  };
}
