import type { FaultKind } from '../../src/vocabulary/faults.js';
import { clientSchema } from '../model/client-settings.js';
import type { SliceOrder } from '../model/load.js';
import type { System } from '../model/system.js';

/** The part of a campaign whose settings take turns. docs/method.md tells why. */
export interface Study {
  trials: number;
  /** For how long the reads of a trial take turns, and then its writes. */
  seconds: Record<Kind, number>;
  /** The faults that the machine cannot inject. */
  without: readonly FaultKind[];
  /** What the nodes of each release used without a fault. The first trial finds that out. */
  usual?: Record<string, UsualUse>;
  /** For checks of the method: settings in place of those of `settingsOf`, and a length for all slices. */
  settings?: readonly Setting[];
  sliceMs?: number;
}

export type Kind = SliceOrder['kind'];
/** `node` is the first node of a system without a leader. */
export type Role = 'leader' | 'follower' | 'node';

/** Under writes, with all keys stored. */
export type UsualUse = Partial<Record<Role, { cpus: number; MB: number }>>;

export type StudyFault = { readonly role: Role } & (
  | { readonly kind: 'cpu-contention'; readonly hogs: number }
  | { readonly kind: 'cpu-limit' | 'memory-limit'; readonly share: number }
  | { readonly kind: 'crash' }
);

export interface Setting {
  /** The first part of the names of its runs. */
  readonly name: string;
  readonly scenario: string;
  readonly workers: number;
  readonly fault?: StudyFault;
  /** The settings with the same name here share a cluster. */
  readonly cluster: string;
  /** How many slices it gets in a round. */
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

/** Writes take longer to measure, so their curve has fewer points. */
const WORKERS_OF_WRITES = [1, 2, 4, FAULT_WORKERS, MAX_WORKERS];
/** The shares are made of these settings, so they get more time than the other points of the curve. */
const TURNS = {
  baseline: { read: 5, write: 2 },
  switched: { read: 3, write: 1 },
  lasting: { read: 6, write: 1 },
};

/** 2022 also published dqlite's reads at several levels. */
const MILDER_LEVELS: readonly StudyFault[] = [
  { kind: 'cpu-contention', role: 'leader', hogs: 1 },
  { kind: 'cpu-contention', role: 'leader', hogs: 2 },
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
  study: Pick<Study, 'without' | 'settings'>,
  jobs = Infinity,
): readonly Setting[] {
  if (study.settings) return study.settings;
  const all = usualSettings(system, study);
  if (countClusters(all) <= jobs) return all;
  return all.map((one) => (one.cluster === CURVE ? { ...one, cluster: HEALTHY } : one));
}

function usualSettings(system: System, study: Pick<Study, 'without'>): Setting[] {
  const curve = Array.from({ length: MAX_WORKERS }, (_, i) => withoutFault(i + 1));
  const faults = faultsOf(system).filter(({ kind }) => !study.without.includes(kind));
  const levels = system.can('benchmark-2022')
    ? MILDER_LEVELS.filter(({ kind }) => !study.without.includes(kind))
    : [];
  const all = [
    ...curve,
    ...faults.map(withFault),
    ...levels.map((one) => ({ ...withFault(one), turns: { read: isSwitched(one) ? 2 : 4, write: 0 } })),
  ];
  if (system.can('reads')) return all;
  return all.flatMap((one) => (one.turns.write > 0 ? { ...one, turns: { ...one.turns, read: 0 } } : []));
}

export function withoutFault(workers: number): Setting {
  const setting = { name: 'no-fault', scenario: 'no-fault', workers };
  if (workers === FAULT_WORKERS) return { ...setting, cluster: HEALTHY, turns: TURNS.baseline };
  return {
    ...setting,
    cluster: CURVE,
    turns: { read: 1, write: Number(WORKERS_OF_WRITES.includes(workers)) },
  };
}

export function withFault(fault: StudyFault): Setting {
  const stem = {
    'cpu-contention': 'slow-cpu',
    'cpu-limit': 'cpu-limit',
    'memory-limit': 'memory',
    crash: 'crash',
  };
  const scenario = `${stem[fault.kind]}-${fault.role}`;
  const level = 'hogs' in fault ? `-${fault.hogs}hogs` : 'share' in fault ? `-${100 * fault.share}pct` : '';
  const name = scenario + level;
  return {
    name,
    scenario,
    workers: FAULT_WORKERS,
    fault,
    cluster: isSwitched(fault) ? HEALTHY : name,
    turns: isSwitched(fault) ? TURNS.switched : TURNS.lasting,
  };
}

/** Whether a fault leaves nothing behind, so that it can be switched on for a slice. */
export const isSwitched = ({ kind }: StudyFault): boolean =>
  kind === 'cpu-contention' || kind === 'cpu-limit';

function faultsOf({ can }: System): StudyFault[] {
  const role = can('leader') ? 'leader' : 'node';
  const other = can('leader') ? 'follower' : 'node';
  const faults: StudyFault[] = [
    { kind: 'cpu-contention', role, hogs: 3 },
    { kind: 'memory-limit', role, share: 0.5 },
  ];
  if (!can('peers')) return faults;
  faults.push({ kind: 'cpu-limit', role: other, share: 0.25 }, { kind: 'crash', role: other });
  if (can('leader')) faults.push({ kind: 'memory-limit', role: other, share: 0.5 });
  return faults;
}

/** Returns the amount of a fault in its own unit, with two digits. */
export function severityOf(fault: StudyFault, usual: UsualUse): number | null {
  if (!('share' in fault)) return 'hogs' in fault ? fault.hogs : null;
  const used = usual[fault.role]?.[fault.kind === 'cpu-limit' ? 'cpus' : 'MB'] ?? 0;
  return Math.max(MIN_CPUS, Number((fault.share * used).toPrecision(2)));
}

/** The kernel refuses less. */
const MIN_CPUS = 0.01;
