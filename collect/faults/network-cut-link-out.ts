import { packetDropFault } from './parts/packet-drop.js';

/** Drops packets from the node to the leader. If the node leads, drops packets to raft1 instead (to raft2, if it is raft1). */
export default packetDropFault(({ other }) => [`OUTPUT -d ${other.address.host} -j DROP`]);
