import { partitionKeeping } from './parts/partition.js';

/** Keeps only the links between the target and the other followers, so that the leader can reach no node. */
export default partitionKeeping(({ target, leader, others }) =>
  others.filter((other) => other !== leader).map((other) => [target, other]),
);
