import type { Fault } from './parts/fault.js';
import { measureVote } from './parts/members.js';

/** Adds a new node. The evidence is that dqlite makes the node a voter, which it does only once the node has the whole log. */
export default {
  needs: ['members'],
  requires: ['membership'],
  needsClientWorkload: true,
  prepare: async (context) => ({
    inject: (node) => context.cluster.start(node),
    measure: (node) => measureVote(node, context, { isJoining: true }),
    lift: async () => {},
    hasEnded: async () => true,
  }),
} satisfies Fault;
