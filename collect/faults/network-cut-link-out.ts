import { hostsOf } from '../model/node.js';
import type { Fault } from './parts/fault.js';
import { packetDropFault } from './parts/packet-drop.js';

/** Drops the packets that the target node sends to one peer: the leader, or the first follower if the target is itself the leader. */
export default {
  ...packetDropFault(({ other }) => [`OUTPUT -d ${hostsOf(other)} -j DROP`]),
  requires: ['peers'],
} satisfies Fault;
