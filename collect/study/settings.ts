import type { FaultKind } from '../../src/vocabulary/faults.js';
import { CONTROL_FAULT } from '../../src/vocabulary/faults.js';
import { clientSchema } from '../model/client-settings.js';
import type { SliceOrder } from '../model/load.js';
import type { System } from '../model/system.js';
import { earlierDesign } from './earlier-design.js';
import {
  DEFAULT_FAULTS,
  type FaultLevel,
  onRoles,
  parseFaultLevel,
  type Role,
  STUDY_FAULTS,
  type StudyFault,
} from './fault-table.js';

/** The part of a campaign that measures throughput and latency under steady faults. docs/method.md describes it. */
export interface Study {
  trials: number;
  /** For interleaved slices, the time of all configurations in a trial. For unbroken runs, the length of each. */
  seconds: Record<Kind, number>;
  /** The operation types that get a run on a new cluster for each configuration. Missing in a study that 0.5.0 began. */
  unbroken?: readonly Kind[];
  /** Default: `DEFAULT_FAULTS`. */
  faults?: readonly FaultLevel[];
  /** Default: reads and writes. */
  kind?: Kind;
  /** The faults that the machine cannot inject. */
  without: readonly FaultKind[];
  /** What the nodes of each release used without a fault, before the first trial. */
  usual?: Record<string, UsualUse>;
  /** For checks of the method: in place of those of `settingsOf`. */
  settings?: readonly Setting[];
}

export type Kind = SliceOrder['kind'];

/** With all keys stored: CPU time under writes, and memory once the caches are full. `clusterMB` includes the load generator. */
export type UsualUse = Partial<Record<Role, { cpus: number; MB: number }>> & { clusterMB?: number };

export interface Setting {
  /** The first part of the names of its runs. */
  readonly name: string;
  readonly scenario: string;
  readonly workers: number;
  readonly fault?: StudyFault;
  /** The settings with the same name here share a cluster. */
  readonly cluster: string;
  /** How many slices it gets in a round. In unbroken runs, any number above 0 means one run. */
  readonly turns: Record<Kind, number>;
}

/** The cluster of the baseline, and of the faults that can be switched. */
export const HEALTHY = 'healthy';
/** The other numbers of workers would make that cluster far busier than those with a lasting fault, which it is compared with. */
const CURVE = 'curve';
/** As in 2022, and so is the size of a value. */
export const FAULT_WORKERS = 9;
export const MAX_WORKERS = 16;
const STORED = { keys: 10_000, value_bytes: 1024 };

/** The shares are made of these settings, so they get more time than the other points of the curve. */
const TURNS = {
  baseline: { read: 5, write: 2 },
  switched: { read: 3, write: 1 },
  lasting: { read: 6, write: 1 },
};

/** 2022 also published dqlite's reads at several levels. */
const MILDER_LEVELS: readonly StudyFault[] = [
  { kind: 'cpu-contention', role: 'leader', amount: 1 },
  { kind: 'cpu-contention', role: 'leader', amount: 2 },
  { kind: 'memory-limit', role: 'leader', share: 0.75 },
];

export function clientSettingsOf({ can, clientDefaults }: System) {
  const policy = can('go-client') ? 'one-writer' : 'bare';
  return clientSchema.parse({ ...clientDefaults, ...STORED, arrivals: 'closed', policy });
}

export const countClusters = (all: readonly Setting[]): number =>
  new Set(all.map(({ cluster }) => cluster)).size;

/**
 * Returns what a system is measured with. The crash of a leader is not among it: that is an outage, and needs a whole run.
 * @param jobs how many clusters can run at a time. The curve only gets its own if all fit
 */
export function settingsOf(
  system: System,
  study: Omit<Study, 'trials' | 'seconds'>,
  jobs = Infinity,
): readonly Setting[] {
  if (study.settings) return study.settings;
  const all = usualSettings(system, study);
  if (countClusters(all) <= jobs) return all;
  return all.map((one) => (one.cluster === CURVE ? { ...one, cluster: HEALTHY } : one));
}

function usualSettings(system: System, study: Omit<Study, 'trials' | 'seconds'>): Setting[] {
  // dqlite's client sends one write at a time, so more workers only queue
  const writers = system.can('dqlite-settings') ? [1] : [1, 4, MAX_WORKERS];
  const design = study.unbroken
    ? { writers, faults: onRoles(study.faults ?? DEFAULT_FAULTS.map(parseFaultLevel), system) }
    : earlierDesign(system);
  const milder = system.can('benchmark-2022') && !study.faults ? MILDER_LEVELS : [];
  const all: Setting[] = [
    ...Array.from({ length: MAX_WORKERS }, (_, i) => withoutFault(i + 1, design.writers.includes(i + 1))),
    ...(study.unbroken ? [CONTROL] : []),
    ...design.faults.map(withFault),
    ...milder.map((fault) => ({
      ...withFault(fault),
      turns: { read: STUDY_FAULTS[fault.kind].isSwitched ? 2 : 4, write: 0 },
    })),
  ];
  return all.flatMap((setting) => {
    const read = system.can('reads') && study.kind !== 'write' ? setting.turns.read : 0;
    const write = study.kind !== 'read' ? setting.turns.write : 0;
    const isPossible = !setting.fault || !study.without.includes(setting.fault.kind);
    return isPossible && read + write > 0 ? { ...setting, turns: { read, write } } : [];
  });
}

/** A healthy cluster that is treated like one with a lasting fault. It shows the noise, and is no baseline. */
export const CONTROL: Setting = {
  name: CONTROL_FAULT,
  scenario: CONTROL_FAULT,
  workers: FAULT_WORKERS,
  cluster: CONTROL_FAULT,
  turns: TURNS.lasting,
};

export function withoutFault(workers: number, hasWrites = false): Setting {
  const setting = { name: 'no-fault', scenario: 'no-fault', workers };
  if (workers === FAULT_WORKERS) return { ...setting, cluster: HEALTHY, turns: TURNS.baseline };
  return { ...setting, cluster: CURVE, turns: { read: 1, write: Number(hasWrites) } };
}

export function withFault(fault: StudyFault): Setting {
  const { kind, role, amount, share } = fault;
  const { stem = kind, isSwitched } = STUDY_FAULTS[kind];
  const scenario = `${stem}-${role}`;
  const level = share
    ? `${Number((100 * share).toPrecision(6))}pct`
    : amount && `${amount}${kind === 'cpu-contention' ? 'hogs' : ''}`;
  const name = level ? `${scenario}-${level}` : scenario;
  return {
    name,
    scenario,
    workers: FAULT_WORKERS,
    fault,
    cluster: isSwitched ? HEALTHY : name,
    turns: isSwitched ? TURNS.switched : TURNS.lasting,
  };
}

/** Returns the amount of a fault in its own unit. That of a share has two digits. */
export function severityOf({ kind, role, amount, share }: StudyFault, usual: UsualUse): number | null {
  const { shareOf } = STUDY_FAULTS[kind];
  if (!share || !shareOf) return amount ?? null;
  return Math.max(MIN_CPUS, Number((share * (usual[role]?.[shareOf] ?? 0)).toPrecision(2)));
}

/** The kernel refuses less. */
const MIN_CPUS = 0.01;
