import { packetDropFault } from './parts/dropping.js';

export default packetDropFault(() => ['INPUT ! -i lo -j DROP', 'OUTPUT ! -o lo -j DROP']);
