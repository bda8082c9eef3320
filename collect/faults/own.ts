import type { Cluster } from '../model/cluster.js';
import type { Fault, Injection } from './parts/fault.js';

/** What a runtime with the capability `own-faults` starts. */
export interface ClusterWithFault extends Cluster {
  readonly ownFault: Injection;
}

/** The fault that the stack of a running cluster has for this run. */
export default {
  needs: ['own-faults'],
  prepare: async ({ cluster }) => (cluster as ClusterWithFault).ownFault,
} satisfies Fault;
