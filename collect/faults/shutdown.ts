import { signalFault } from './parts/signal.js';

/** On SIGUSR1, a node hands over its leadership and its vote, and then shuts down cleanly. */
export default signalFault('SIGUSR1');
