import { usageOf } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** Freezes the node's processes. Connections stay open. After the lift, the node continues where it stopped. */
export default {
  needs: ['freezer'],
  endsAtRestart: true,
  needsProcess: true,
  isMeasuredAtOnce: true,
  liftWaitsForEvidence: true,
  async prepare({ cluster }) {
    let frozenNode: Node | null = null;
    let hasAskedFreezer = false;
    let latestNs: bigint | null | undefined;
    /** Returns the CPU time that the node has used since the last call. Returns null at the first call, or if the usage is unknown. */
    const cpuNsSinceLastCall = async (node: Node) => {
      const usage = await usageOf(cluster, node);
      const previousNs = latestNs;
      latestNs = usage?.cpu_ns;
      return latestNs == null || previousNs == null ? null : Number(latestNs - previousNs);
    };
    const thaw = async () => {
      if (frozenNode) await cluster.freeze(frozenNode, false);
      frozenNode = null;
    };
    return {
      async inject(node) {
        await cluster.freeze(node, true);
        frozenNode = node;
        hasAskedFreezer = false;
      },
      async measure(node) {
        // a short pause ends before there are two readings of the CPU time
        if (!hasAskedFreezer) {
          const isFrozen = await cluster.isFrozen(node);
          hasAskedFreezer = true;
          await cpuNsSinceLastCall(node);
          return [
            { metric: 'frozen', node: node.name, before: null, during: isFrozen ? 1 : 0, threshold: 1 },
          ];
        }
        const during = await cpuNsSinceLastCall(node);
        if (during === null) return [];
        return [{ metric: 'cpu_time', node: node.name, before: null, during, threshold: 0 }];
      },
      async lift(node) {
        await thaw();
        await cpuNsSinceLastCall(node);
      },
      hasEnded: async (node) => ((await cpuNsSinceLastCall(node)) ?? 0) > 0,
      cleanUp: thaw,
    };
  },
} satisfies Fault;
