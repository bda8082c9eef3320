import { constantDelayFault } from './parts/holding.js';

export default constantDelayFault('all-links');
