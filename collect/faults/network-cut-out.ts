import { packetDropFault } from './parts/packet-drop.js';

export default packetDropFault(() => ['OUTPUT ! -o lo -j DROP']);
