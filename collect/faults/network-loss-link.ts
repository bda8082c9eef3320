import { hostsOf } from '../model/node.js';
import type { Fault } from './parts/fault.js';
import { packetDropFault } from './parts/packet-drop.js';

/** Drops some packets that the target node receives from one peer: the leader, or the first follower if the target is itself the leader. */
export default {
  ...packetDropFault(({ severity, other }) => [
    `INPUT -s ${hostsOf(other)} -m statistic --mode random --probability ${severity / 100} -j DROP`,
  ]),
  requires: ['peers'],
} satisfies Fault;
