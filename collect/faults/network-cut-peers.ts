import { packetDropFault } from './parts/packet-drop.js';

/** Cuts the node off from all other nodes, but not from the client. Its packets to its own address pass, because they take the loopback. */
export default packetDropFault(({ nodes }) => {
  const hosts = nodes.map(({ address }) => address.host).join(',');
  return [`INPUT ! -i lo -s ${hosts} -j DROP`, `OUTPUT ! -o lo -d ${hosts} -j DROP`];
});
