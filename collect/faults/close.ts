import { signalFault } from './parts/ending.js';

/** On SIGHUP, a node that runs dqlite-client closes without first transferring leadership. */
export default signalFault('SIGHUP');
