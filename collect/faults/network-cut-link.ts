import { packetDropFault } from './parts/packet-drop.js';

/** Cuts the link between the target node and one peer: the leader, or the first follower if the target is itself the leader. */
export default packetDropFault(({ other: { address } }) => [
  `INPUT -s ${address.host} -j DROP`,
  `OUTPUT -d ${address.host} -j DROP`,
]);
