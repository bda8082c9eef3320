import { signalFault } from './parts/ending.js';

/** On SIGUSR1, a node that runs dqlite-client transfers its role to another node, and then closes. */
export default signalFault('SIGUSR1');
