import { partitionKeeping } from './parts/partition.js';

/** Lines the nodes up in a chain, in which each node reaches only its neighbours. The target of the fault is at one end. */
export default partitionKeeping(({ target, others }) => {
  const chain = [target, ...others]; // `others` begins with the leader, so a target that is a follower stays linked to the leader
  return others.map((other, i) => [chain[i]!, other]);
});
