import { packetDropFault } from './parts/dropping.js';

export default packetDropFault(() => ['OUTPUT ! -o lo -j DROP']);
