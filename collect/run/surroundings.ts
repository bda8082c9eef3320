import { membership } from '../databases/dqlite/membership.js';
import * as clusterApi from '../databases/parts/cluster-api.js';
import { systemClock } from '../observe/clock.js';
import { hostCpu, ownCpuNs } from '../observe/host-cpu.js';
import { watchLeader } from '../observe/leader-watch.js';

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
