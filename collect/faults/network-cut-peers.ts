import { hostsOf } from '../model/node.js';
import type { Fault } from './parts/fault.js';
import { packetDropFault } from './parts/packet-drop.js';

/**
 * Cuts the node off from all other nodes, and from services such as sentinels, but not from the client. Its packets to its own address
 * pass, because they take the loopback.
 */
export default {
  needs: ['network'],
  async prepare(context) {
    const { nodes, peers = [] } = context.cluster;
    const hosts = hostsOf(...nodes, ...peers);
    const rules = [`INPUT ! -i lo -s ${hosts} -j DROP`, `OUTPUT ! -o lo -d ${hosts} -j DROP`];
    const injection = await packetDropFault(() => rules).prepare(context);
    if (peers.length === 0) return injection;
    return { ...injection, describeInjection: () => `and from ${peers.map(({ name }) => name).join(', ')}` };
  },
} satisfies Fault;
