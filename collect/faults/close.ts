import { signalFault } from './parts/signal.js';

/** On SIGHUP, a node shuts down cleanly, but without handing over its leadership or its vote. */
export default signalFault('SIGHUP');
