import { packetDropFault } from './parts/packet-drop.js';

/** Drops some packets from the leader to the node. If the node leads, they come from raft1 instead (from raft2, if it is raft1). */
export default packetDropFault(({ severity, other }) => [
  `INPUT -s ${other.address.host} -m statistic --mode random --probability ${severity / 100} -j DROP`,
]);
