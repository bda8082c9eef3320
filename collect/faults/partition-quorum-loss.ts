import { partitionFault } from './parts/keeping-links.js';

/** Keeps only the links of the target. In a cluster of five voters, only the target can then lead. */
export default partitionFault(({ target, others }) => others.map((other) => [target, other]));
