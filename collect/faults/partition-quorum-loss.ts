import { partitionKeeping } from './parts/partition.js';

/** The other nodes can reach the target of the fault, but not each other. Of five voters, only the target then reaches a quorum. */
export default partitionKeeping(({ target, others }) => others.map((other) => [target, other]));
