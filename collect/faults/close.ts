import { signalFault } from './parts/ending.js';

/** On SIGHUP, a node that runs dqlite-client shuts down cleanly, but without handing over its leadership or its vote. */
export default signalFault('SIGHUP');
