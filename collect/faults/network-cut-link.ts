import { packetDropFault } from './parts/dropping.js';

/** Cuts the link between the node and the leader. If the node leads, cuts its link to the first other node. */
export default packetDropFault(({ other: { address } }) => [
  `INPUT -s ${address.host} -j DROP`,
  `OUTPUT -d ${address.host} -j DROP`,
]);
