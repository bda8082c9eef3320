import type { Cluster } from '../model/cluster.js';
import type { RunPlan, RunState } from './state.js';
import type { Surroundings } from './surroundings.js';

export interface LoadContext {
  readonly plan: RunPlan;
  readonly cluster: Cluster;
  readonly surroundings: Surroundings;
  state(): RunState;
  /** Aborted when the run ends. */
  readonly closing: AbortSignal;
}

/** What a run does for the program that makes its load. The methods are called in this order, and a load leaves out those it needs not. */
export interface LoadProgram {
  /** Starts the driver once the nodes are ready for it. */
  start?(context: LoadContext): Promise<void>;
  /** Returns the start of the workload as Unix time in ms; undefined until it has begun. */
  startedAtMs(context: LoadContext): Promise<number | undefined>;
  /** Called when the time of the workload is over, before the faults are lifted. */
  end?(context: LoadContext): Promise<unknown>;
  /** Called when the faults are lifted and the nodes run again, if the plan has final reads. */
  startFinalReads?(context: LoadContext): Promise<void>;
  /** Makes the final reads for a load that cannot. Called after its files were copied to `folder`. */
  verifyWrites?(context: LoadContext, folder: string): Promise<void>;
  /** Counts the writes that the database holds, for a load that records no keys. Called after the driver has ended. */
  countWrites?(context: LoadContext): Promise<number>;
}

/** The pause between two questions to nodes or a driver that are starting. */
export const START_POLL_MS = 15;
