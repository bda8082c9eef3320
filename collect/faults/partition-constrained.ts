import { partitionFault } from './parts/keeping-links.js';

/** Isolates the leader, and connects the other nodes only through the target. */
export default partitionFault(({ target, leader, others }) =>
  others.filter((other) => other !== leader).map((other) => [target, other]),
);
