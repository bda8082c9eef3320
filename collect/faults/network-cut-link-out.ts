import { packetDropFault } from './parts/dropping.js';

/** Drops packets from the node to the leader. If the node leads, drops packets to the first other node instead. */
export default packetDropFault(({ other }) => [`OUTPUT -d ${other.address.host} -j DROP`]);
