import type { Fault } from './parts/fault.js';
import { partitionKeeping } from './parts/partition.js';

/** Cuts the leader off from all nodes, and the followers from each other. Only one follower, the target, still reaches all followers. */
export default {
  ...partitionKeeping(({ target, leader, others }) =>
    others.filter((other) => other !== leader).map((other) => [target, other]),
  ),
  requires: ['three-nodes', 'leader'],
} satisfies Fault;
