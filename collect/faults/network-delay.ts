import { constantDelayFault } from './parts/packet-delay.js';

export default constantDelayFault('all-links');
