import { packetDropFault } from './parts/packet-drop.js';

/** Cuts the link between the node and the leader. If the node leads, cuts its link to raft1 instead (to raft2, if it is raft1). */
export default packetDropFault(({ other: { address } }) => [
  `INPUT -s ${address.host} -j DROP`,
  `OUTPUT -d ${address.host} -j DROP`,
]);
