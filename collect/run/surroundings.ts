import * as clusterApi from '../databases/cluster-api.js';
import { watchLeader } from '../databases/leader-watch.js';
import { membership } from '../databases/membership.js';
import { systemClock } from '../observe/clock.js';
import { hostCpu, ownCpuNs } from '../observe/host-cpu.js';

/** What a run uses besides the methods of its `Cluster`. Tests replace these parts. */
export const realSurroundings = {
  clock: systemClock,
  /** The requests that a run itself sends to the nodes, such as counting rows or transferring leadership. */
  clusterApi,
  membership,
  watchLeader,
  hostCpu,
  ownCpuNs,
};

export type Surroundings = typeof realSurroundings;
