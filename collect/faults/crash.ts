import { signalFault } from './parts/ending.js';

export default signalFault('SIGKILL');
