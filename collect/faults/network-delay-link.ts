import { constantDelayFault } from './parts/holding.js';

/** Delays packets from the leader to the node. If the node leads, delays packets from the first other node instead. */
export default constantDelayFault('other-end');
