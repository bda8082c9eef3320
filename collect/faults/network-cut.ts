import { packetDropFault } from './parts/packet-drop.js';

export default packetDropFault(() => ['INPUT ! -i lo -j DROP', 'OUTPUT ! -o lo -j DROP']);
