import { packetDropFault } from './parts/packet-drop.js';

/**
 * Drops incoming packets at random; the severity is the percentage. Outgoing packets are left alone, because the kernel would tell the
 * sender's TCP about such a drop at once, whereas a real network loses packets silently.
 */
export default packetDropFault(({ severity }) => [
  // `! -i lo` spares loopback packets, which cross no network. If the 2022 benchmark runs on the leader, its requests are such packets
  `INPUT ! -i lo -m statistic --mode random --probability ${severity / 100} -j DROP`,
]);
