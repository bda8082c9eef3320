import type { Fault } from './parts/fault.js';
import { measureVote, stepDown } from './parts/members.js';

/** Removes the node from the cluster while its process keeps running. The lift adds it again as a voter. */
export default {
  needs: ['members'],
  movesLeader: true,
  requires: ['membership'],
  async prepare(context) {
    const { cluster, membership } = context;
    let id: bigint | undefined;
    return {
      async inject(node) {
        await stepDown(node, context);
        id = await membership.remove(cluster.nodes, node);
      },
      measure: (node) => measureVote(node, context),
      lift: (node) => membership.add(cluster.nodes, node, id!),
      hasEnded: async (node) => (await membership.isVoter(cluster.nodes, node)) ?? false,
    };
  },
} satisfies Fault;
