import { signalFault } from './parts/signal.js';

export default signalFault('SIGKILL');
