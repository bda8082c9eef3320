import { packetDropFault } from './parts/dropping.js';

/** Drops some packets from the leader to the node. If the node leads, drops some packets from the first other node instead. */
export default packetDropFault(({ severity, other }) => [
  `INPUT -s ${other.address.host} -m statistic --mode random --probability ${severity / 100} -j DROP`,
]);
