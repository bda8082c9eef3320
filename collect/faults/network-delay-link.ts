import { constantDelayFault } from './parts/packet-delay.js';

/** Delays packets from the leader to the node. If the node leads, delays packets from raft1 instead (from raft2, if it is raft1). */
export default constantDelayFault('one-link');
