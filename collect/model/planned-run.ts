import type { FaultKind } from '../../src/vocabulary/faults.js';
import type { Model } from '../../src/vocabulary/models.js';
import type { SeverityUnit } from '../../src/vocabulary/severity-units.js';
import type { Target } from '../../src/vocabulary/targets.js';
import type { WorkloadName } from '../../src/vocabulary/workloads.js';
import type { ClientSettings } from './client-settings.js';
import type { NodeSettings } from './node-settings.js';
import type { StackDescription } from './stack.js';

export interface PlannedRun {
  run_id: string;
  scenario: string;
  release: string;
  /** Set if the release is a user's stack. */
  stack?: StackDescription;
  workload: WorkloadName;
  workers: number;
  durationS: number;
  /** If set, the workload ends so long after its fault has ended by itself, and `durationS` is only its limit. */
  afterFaultS?: number;
  /** If set, the only fault is lifted under load. */
  nodeReturn?: NodeReturn;
  driverRole: 'leader' | 'follower' | 'client';
  /** The client's settings; null or missing if the workload is run by the 2022 benchmark. */
  client?: ClientSettings | null;
  nodeSettings?: NodeSettings;
  /** Set if `reproduce` compares several settings. */
  combination?: Combination;
  /** The weakest consistency model that counts as correct. Default: what the database promises, or else `EXPECTED_MODEL`. */
  consistency?: Model;
  /** Whether this run is a calibration: it measures the highest throughput, from which the request rates of its block are computed. */
  calibrates?: boolean;
  /** The faults of the run, which may overlap. The target `same` is the node that the previous fault in this list hits. */
  faults: readonly PlannedFault[];
  /** The faults of runs that this one is compared with. It gets the disks that those need. */
  comparedFaults?: readonly FaultKind[];
  /** Whether it gets new nodes that no later run uses. Default: `clusterUseOf` decides by its faults. */
  hasOwnCluster?: true;
  trial: number;
  block: number;
  /** The place of the run in the whole campaign, from 1. */
  position: number;
}

/** One combination of the values that a study file lists. */
export interface Combination {
  /** For the names of runs and folders, such as `count5`. */
  readonly name: string;
  /** Follows the system's label, such as `5 nodes`. */
  readonly label: string;
}

/** The last part of a run, in which its node returns. */
export interface NodeReturn {
  /** When it begins. Missing for a stack's own fault, where it begins once service is back. */
  readonly atS?: number;
  /** If another node comes to lead in this part, the load goes on for at least so long. */
  readonly afterElectionS: number;
  /** Whether the load ends once the cluster is whole, so that the run's `durationS` is only its limit. */
  readonly endsWhenWhole: boolean;
}

/** A request that is under way at the lift can be hit by it. So the return begins this long before the lift. */
export const LIFT_AFTER_S = 1;
/** After a lift, a run waits at most so long for a node to start, and as long again for the cluster to be whole. */
export const MAX_RETURN_S = 60;
/** A cluster must then stay whole for so long, because a node may only disturb it when it has caught up. */
export const STEADY_S = 10;

/** Returns the fault of a run on a cluster that its owner runs. */
export const ownFaultOf = ({ stack, scenario }: Pick<PlannedRun, 'stack' | 'scenario'>) =>
  stack?.cluster?.faults.find((fault) => fault.scenario === scenario);

export type EarlierRun = Pick<PlannedRun, 'run_id' | 'trial' | 'block'>;

export interface PlannedFault {
  kind: FaultKind;
  target: Target;
  /** The name of the node, for the target `node`. */
  node?: string;
  severity: number | null;
  unit: SeverityUnit | null;
  injectAtS: number;
  liftAtS: number | null;
}

/** Whether two runs can be compared. Release, node settings and load must be equal. Faults, lengths and client time-outs may differ. */
export function isComparable(one: Configuration, other: Configuration): boolean {
  const comparisonKey = ({ release, workload, workers, client, nodeSettings }: Configuration) => {
    // `final_reads` may differ too, because those reads come after the workload
    const fields = Object.entries(client ?? {}).filter(([name]) => !/_timeout_s$|^final_reads$/.test(name));
    const nodes = { address: 'stays', ...nodeSettings }; // a missing `address` equals its default
    return JSON.stringify([release, workload, workers, fields.sort(), nodes]);
  };
  return comparisonKey(one) === comparisonKey(other);
}

export type Configuration = Omit<PlannedRun, 'run_id' | 'trial' | 'block' | 'position'>;

export interface NamedConfiguration extends Configuration {
  name: string;
  perBlock: number;
  /** Only the first so many blocks have this configuration. Default: all. */
  maxBlocks?: number;
}
