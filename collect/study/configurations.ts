import type { FaultKind } from '../../src/vocabulary/faults.js';
import { CONTROL_FAULT } from '../../src/vocabulary/faults.js';
import type { System } from '../model/system.js';
import type { Design } from './design.js';
import { earlierDesign, UNSTORED_DESIGN, UNSTORED_FAULTS } from './earlier-design.js';
import {
  type FaultLevel,
  hasHogs,
  onRoles,
  type Role,
  STUDY_FAULTS,
  type StudyFault,
} from './fault-table.js';

/** The part of a campaign that measures throughput and latency under steady faults. docs/method.md describes it. */
export interface Study {
  trials: number;
  /** For interleaved slices, the time of all configurations in a trial. For unbroken runs, the length of each. */
  seconds: Record<OperationType, number>;
  /** The operation types that get a run on a new cluster for each configuration. Missing in a study that 0.5.0 began. */
  unbroken?: readonly OperationType[];
  /** Missing, as `faults` may be, in a study from before study files. */
  design?: Design;
  /** Only in such a study: the CPUs to which the cluster is confined while hogs run. */
  hogCpus?: string | undefined;
  /** The text of its resolved study file. */
  file?: string;
  faults?: readonly FaultLevel[];
  /** Default: reads and writes. A mixed workload counts as `write`. */
  kind?: OperationType;
  /** The faults that the machine cannot inject. */
  without: readonly FaultKind[];
  /** What the nodes of each release used without a fault, before the first trial. */
  usual?: Record<string, NormalUsage>;
  /** The releases whose faults each need a cluster, because one has killed a node or replaced the leader. */
  isolated?: readonly string[];
  /** For checks of the method: in place of those of `settingsOf`. */
  settings?: readonly StudyConfiguration[];
}

export type OperationType = 'read' | 'write';

/** With all keys stored: CPU time under writes, and memory once the caches are full. `clusterMB` includes the load generator. */
export type NormalUsage = Partial<Record<Role, { cpus: number; MB: number }>> & { clusterMB?: number };

export interface StudyConfiguration {
  /** The first part of the names of its runs. */
  readonly name: string;
  readonly scenario: string;
  readonly workers: number;
  readonly fault?: StudyFault;
  /** The settings with the same name here share a cluster. */
  readonly cluster: string;
  /** How many slices it gets in a round. In unbroken runs, any number above 0 means one run. */
  readonly turns: Record<OperationType, number>;
}

/** The cluster of the baseline, and of the faults that can be switched. */
export const HEALTHY = 'healthy';
/** The other numbers of workers would make that cluster far busier than those with a lasting fault, which it is compared with. */
const CURVE = 'curve';

/** The shares are made of these settings, so they get more time than the other points of the curve. */
const TURNS = {
  baseline: { read: 5, write: 2 },
  switched: { read: 3, write: 1 },
  lasting: { read: 6, write: 1 },
};

export function designOf({ design, faults }: Pick<Study, 'design' | 'faults'>): Design {
  if (design) return design;
  return faults
    ? { ...UNSTORED_DESIGN, dqlite: { ...UNSTORED_DESIGN.dqlite, readFaults: [] } }
    : UNSTORED_DESIGN;
}

export const countClusters = (all: readonly StudyConfiguration[]): number =>
  new Set(all.map(({ cluster }) => cluster)).size;

/**
 * Returns what a system is measured with. The crash of a leader is not among it: that is an outage, and needs a whole run.
 * @param jobs how many clusters can run at a time. The curve only gets its own if all fit
 */
export function configurationsOf(
  system: System,
  study: Omit<Study, 'trials' | 'seconds'>,
  jobs = Infinity,
): readonly StudyConfiguration[] {
  if (study.settings) return study.settings;
  const all = usualSettings(system, study);
  if (countClusters(all) <= jobs) return all;
  return all.map((one) => (one.cluster === CURVE ? { ...one, cluster: HEALTHY } : one));
}

function usualSettings(system: System, study: Omit<Study, 'trials' | 'seconds'>): StudyConfiguration[] {
  const { workers, curve, writeCurve, dqlite } = designOf(study);
  const { writers, faults } = study.unbroken
    ? {
        writers: system.can('dqlite-settings') ? dqlite.writeCurve : writeCurve,
        faults: onRoles(study.faults ?? UNSTORED_FAULTS, system),
      }
    : earlierDesign(system);
  const loads = [...new Set([...curve, ...writers, workers])].sort((a, b) => a - b);
  const curvePoint = (load: number): StudyConfiguration => ({
    ...withoutFault(load),
    cluster: CURVE,
    turns: { read: Number(curve.includes(load)), write: Number(writers.includes(load)) },
  });
  const ofFaults = faults.map((fault) => withFault(fault, workers));
  const ofReadFaults = (system.can('benchmark-2022') ? dqlite.readFaults : [])
    .map((level) => ({
      ...withFault({ ...level, role: 'leader' }, workers),
      turns: { read: STUDY_FAULTS[level.kind].isSwitched ? 2 : 4, write: 0 },
    }))
    .filter(({ name }) => !ofFaults.some((setting) => setting.name === name));
  const all: StudyConfiguration[] = [
    ...loads.map((load) => (load === workers ? withoutFault(load) : curvePoint(load))),
    ...(study.unbroken ? [control(workers)] : []),
    ...ofFaults,
    ...ofReadFaults,
  ];
  return all.flatMap((setting) => {
    const read = system.can('reads') && study.kind !== 'write' ? setting.turns.read : 0;
    const write = study.kind !== 'read' ? setting.turns.write : 0;
    const isPossible = !setting.fault || !study.without.includes(setting.fault.kind);
    return isPossible && read + write > 0 ? { ...setting, turns: { read, write } } : [];
  });
}

/** A healthy cluster that is treated like one with a lasting fault. It shows the noise, and is no baseline. */
export function control(workers: number): StudyConfiguration {
  return {
    name: CONTROL_FAULT,
    scenario: CONTROL_FAULT,
    workers,
    cluster: CONTROL_FAULT,
    turns: TURNS.lasting,
  };
}

export function withoutFault(workers: number): StudyConfiguration {
  return { name: 'no-fault', scenario: 'no-fault', workers, cluster: HEALTHY, turns: TURNS.baseline };
}

export function withFault(fault: StudyFault, workers = UNSTORED_DESIGN.workers): StudyConfiguration {
  const { kind, role, amount, share } = fault;
  const { stem = kind, isSwitched } = STUDY_FAULTS[kind];
  const scenario = `${stem}-${role}`;
  const level = share
    ? `${Number((100 * share).toPrecision(6))}pct`
    : amount && `${amount}${hasHogs(fault) ? 'hogs' : ''}`;
  const name = level ? `${scenario}-${level}` : scenario;
  return {
    name,
    scenario,
    workers,
    fault,
    cluster: isSwitched ? HEALTHY : name,
    turns: isSwitched ? TURNS.switched : TURNS.lasting,
  };
}

/** Returns the amount of a fault in its own unit. That of a share has two digits. */
export function severityOf({ kind, role, amount, share }: StudyFault, usual: NormalUsage): number | null {
  const { shareOf } = STUDY_FAULTS[kind];
  if (!share || !shareOf) return amount ?? null;
  return Math.max(MIN_CPUS, Number((share * (usual[role]?.[shareOf] ?? 0)).toPrecision(2)));
}

/** The kernel refuses less. */
const MIN_CPUS = 0.01;
