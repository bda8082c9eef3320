import { signalFault } from './parts/signal.js';

/** On SIGHUP, a node that runs dqlite-client shuts down cleanly, but without handing over its leadership or its vote. */
export default signalFault('SIGHUP');
