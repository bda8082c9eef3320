import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';
import { backgroundHandOver } from './parts/hand-over.js';
import { nextLeader } from './parts/members.js';

/** Makes the target the leader. If the target leads already, transfers leadership to another node. */
export default {
  needs: ['members'],
  movesLeader: true,
  needsProcess: true,
  requires: ['transfer'],
  async prepare({ cluster, membership }) {
    let oldLeader: Node | undefined;
    let hasMoved = false;
    const handOver = backgroundHandOver();
    return {
      async inject(node) {
        hasMoved = false;
        oldLeader = await membership.leaderOf(cluster.nodes);
        if (cluster.handOver) return handOver.begin(() => cluster.handOver!(node));
        const newLeader = node === oldLeader ? await nextLeader(node, { cluster, membership }) : node;
        await membership.transfer(cluster.nodes, newLeader);
      },
      async measure(node) {
        handOver.check();
        const leader = await membership.leaderOf(cluster.nodes);
        if (!leader || !oldLeader) return [];
        // once true, this stays true: the transfer has taken effect even if a later fault moves leadership back
        hasMoved ||= leader !== oldLeader;
        const during = Number(hasMoved);
        return [{ metric: 'leadership_moved', node: node.name, before: 0, during, threshold: 1 }];
      },
      lift: async () => {},
      hasEnded: async () => true,
    };
  },
} satisfies Fault;
