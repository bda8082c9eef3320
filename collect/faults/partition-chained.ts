import { partitionKeeping } from './parts/partition.js';

/** Keeps only the links of a chain through all nodes. The chain begins with the target, followed by the leader if another node leads. */
export default partitionKeeping(({ target, others }) => {
  const chain = [target, ...others];
  return others.map((other, i) => [chain[i]!, other]);
});
