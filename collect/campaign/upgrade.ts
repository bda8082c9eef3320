// Converts what earlier releases stored in campaign.json. A resumed campaign must behave like its earlier runs.

import { LEGACY_NODE_ADDRESS } from '../../src/vocabulary/runtimes.js';
import type { PlannedFault, PlannedRun } from '../model/planned-run.js';
import { disksOf } from '../planning/disks.js';
import type { Study } from '../study/configurations.js';
import type { Design } from '../study/design.js';
import type { FaultLevel } from '../study/fault-table.js';

type StoredRun = PlannedRun & { fault?: PlannedFault | null };
type StoredStudy = Partial<Study> & Pick<Study, 'trials' | 'seconds' | 'without'>;

/** The releases without study files did not store their design. A study that they began keeps it, whatever collect/study.yml says today. */
const UNSTORED_DESIGN: Design = {
  workers: 9,
  curve: Array.from({ length: 16 }, (_, i) => i + 1),
  writeCurve: [1, 4, 16],
  client: { keys: 10_000, value_bytes: 1024 },
  dqlite: {
    writeCurve: [1],
    readFaults: [
      { kind: 'cpu-contention', amount: 1 },
      { kind: 'cpu-contention', amount: 2 },
      { kind: 'memory-limit', share: 0.75 },
    ],
  },
  crash: {
    trials: 3,
    workers: 8,
    client: { rate: 1000, mix: { read: 0.975, write: 0.025 }, keys: 10, value_bytes: 0 },
  },
};

const UNSTORED_FAULTS: readonly FaultLevel[] = [
  { kind: 'cpu-contention', amount: 3 },
  { kind: 'cpu-limit', amount: 0.1 },
  { kind: 'memory-limit', share: 0.5 },
  { kind: 'network-delay', amount: 10 },
  { kind: 'crash' },
];

const FAULTS_OF_0_5_0: readonly FaultLevel[] = [
  { kind: 'cpu-contention', target: 'leader', amount: 3 },
  { kind: 'memory-limit', target: 'leader', share: 0.5 },
  { kind: 'cpu-limit', target: 'follower', share: 0.25 },
  { kind: 'crash', target: 'follower' },
  { kind: 'memory-limit', target: 'follower', share: 0.5 },
];

export function upgradeStudy(stored: StoredStudy): Study {
  const { unbroken, design, faults = UNSTORED_FAULTS } = stored;
  if (!unbroken) return upgradeStudyOf050(stored);
  if (design) return { ...stored, unbroken, design, faults };

  // --faults also replaced the extra faults of dqlite's reads
  const dqlite = { ...UNSTORED_DESIGN.dqlite, ...(stored.faults && { readFaults: [] }) };
  const chosen = { design: { ...UNSTORED_DESIGN, dqlite }, faults };
  return {
    ...stored,
    ...chosen,
    unbroken,
    confinesHogRuns: true,
    resumedBy: { ...chosen, ignores: ['cpus'] },
  };
}

function upgradeStudyOf050(stored: StoredStudy): Study {
  const writeCurve = [1, 2, 4, 16];
  return {
    ...stored,
    unbroken: [],
    design: { ...UNSTORED_DESIGN, writeCurve, dqlite: { ...UNSTORED_DESIGN.dqlite, writeCurve } },
    faults: FAULTS_OF_0_5_0,
    hasControl: false,
    hasShortCpuPeriod: false,
    resumedBy: { design: UNSTORED_DESIGN, faults: UNSTORED_FAULTS, ignores: ['cpus', 'seconds'] },
  };
}

export function needsDisks({ faults, design }: Study): boolean {
  return disksOf({ faults: [...faults, ...design.dqlite.readFaults] }).volumeMB !== null;
}

/** Before format 4, only `nodes.volume_MB` gave the nodes of a study disks. */
export function upgradeDisks(study: Study, format: number): Study {
  if (format >= 4 || !needsDisks(study) || study.design.nodes?.volume_MB) return study;
  const combinations = study.combinations?.map((part) => ({ ...part, lacksFaultDisks: true }));
  return { ...study, combinations, lacksFaultDisks: true };
}

export function withEarlierMethod(study: Study): Study {
  const combinations = study.combinations?.map(withEarlierMethod);
  return { ...study, ...(combinations && { combinations }), keepsEarlierMethod: true };
}

export function upgradeRun({ fault, ...run }: StoredRun, format: number, runtime: string): PlannedRun {
  // in format 0, some runtimes removed a node's IP address as soon as the node exited, which now needs a setting
  const losesAddress = format === 0 && LEGACY_NODE_ADDRESS[runtime] === 'goes';
  return {
    ...run,
    // an older plan has a single `fault`, or null, in place of `faults`
    faults: run.faults ?? (fault ? [fault] : []),
    ...(losesAddress && run.client && { nodeSettings: { ...run.nodeSettings, address: 'goes' } }),
  };
}
