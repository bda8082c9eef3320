import { hostsOf } from '../model/node.js';
import type { Fault } from './parts/fault.js';
import { packetDropFault } from './parts/packet-drop.js';

/** Cuts the link between the target node and one peer: the leader, or the first follower if the target is itself the leader. */
export default {
  ...packetDropFault(({ other }) => [
    `INPUT -s ${hostsOf(other)} -j DROP`,
    `OUTPUT -d ${hostsOf(other)} -j DROP`,
  ]),
  requires: ['peers'],
} satisfies Fault;
