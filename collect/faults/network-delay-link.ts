import type { Fault } from './parts/fault.js';
import { constantDelayFault } from './parts/packet-delay.js';

/** Delays the packets that the target node receives from one peer: the leader, or the first follower if the target is itself the leader. */
export default { ...constantDelayFault('one-link'), requires: ['peers'] } satisfies Fault;
