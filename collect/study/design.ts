import { type ClientSettings, clientSchema } from '../model/client-settings.js';
import type { SliceOrder } from '../model/load.js';
import type { NodeSettings } from '../model/node-settings.js';
import type { System } from '../model/system.js';
import type { FaultLevel, Role } from './fault-table.js';

/** The client's settings that a study states. A mix has the fractions of reads and writes. */
export type StudyClient = Partial<Omit<ClientSettings, 'mix'>> & { mix?: { read: number; write: number } };

/** The cluster and the workload of a study. docs/reference/study.md describes the fields. */
export interface Design {
  /** Missing if all are defaults. */
  readonly nodes?: NodeSettings;
  readonly workers: number;
  readonly curve: readonly number[];
  readonly writeCurve: readonly number[];
  readonly client: StudyClient;
  readonly dqlite: { readonly writeCurve: readonly number[]; readonly readFaults: readonly FaultLevel[] };
  /** Missing if the study has no leader crash. */
  readonly crash?: {
    readonly trials: number;
    readonly workers: number;
    readonly client: Partial<ClientSettings>;
  };
  /** The CPUs of all containers, such as `0,2`. Missing if they may use all. */
  readonly cpus?: string;
  /**
   * The CPU of each role that pinned hogs hit. Its node is pinned in every run, also in the baseline.
   * `others` lists the remaining CPUs, if there are any, for the other nodes and the load generator.
   */
  readonly pinned?: Partial<Record<Role, number>> & { readonly others?: string };
  /** Default: all keys are stored before each run. */
  readonly preload?: false;
}

/** A mixed slice is reported as reads and as writes, so it must have both. */
export function workloadOf({ read, write }: NonNullable<StudyClient['mix']>): SliceOrder['kind'] {
  if (read === 0) return 'write';
  return write === 0 ? 'read' : 'mixed';
}

/** The scenarios that measure a study's outages. */
export function scenariosOf({ crash }: Design): string[] {
  return crash ? ['reproduce/leader-killed'] : [];
}

/** The load generator has so many connections. */
export function maxWorkers({ workers, curve, writeCurve, dqlite }: Design): number {
  return Math.max(workers, ...curve, ...writeCurve, ...dqlite.writeCurve);
}

export function clientSettingsOf({ can, clientDefaults }: System, { client }: Design): ClientSettings {
  const settings = clientSchema.parse({ ...clientDefaults, ...client, arrivals: 'closed' });
  // as in a scenario, the default policy does not apply to a driver, which neither retries nor queues
  return !can('go-client') && settings.policy === 'one-writer' ? { ...settings, policy: 'bare' } : settings;
}
