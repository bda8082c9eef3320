import type { Fault } from './parts/fault.js';
import { measureVote, stepDown } from './parts/members.js';

/** Kills and removes the node, as after the loss of a machine. The lift starts a node without data in its place. */
export default {
  needs: ['members', 'signals'],
  requires: ['membership'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare(context) {
    const { cluster, membership } = context;
    return {
      async inject(node) {
        await stepDown(node, context);
        await cluster.signal(node, 'SIGKILL');
        await membership.remove(cluster.nodes, node);
      },
      measure: (node) => measureVote(node, context),
      lift: (node) => cluster.restartWith!(node, { empty: true }),
      // the fault is over when the new node has a vote
      hasEnded: async (node) => (await membership.isVoter(cluster.nodes, node)) ?? false,
    };
  },
} satisfies Fault;
