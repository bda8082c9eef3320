import { type Node, usageOf } from '../runtimes/parts/runtime.js';
import type { Fault } from './parts/fault.js';

/** Freezes the node's processes. Connections stay open. After the lift, the node continues where it stopped. */
export default {
  needs: ['freezer'],
  async prepare({ cluster }) {
    let frozenNode: Node | null = null;
    let previousNs: number | null = null;
    /** Returns the CPU time that the node has used since the last call. Returns null at the first call, or if the usage is unknown. */
    const cpuNsSinceLastCall = async (node: Node) => {
      const cpuNs = (await usageOf(cluster, node))?.cpu_ns;
      const currentNs = cpuNs == null ? null : Number(cpuNs);
      const usedNs = currentNs === null || previousNs === null ? null : currentNs - previousNs;
      previousNs = currentNs;
      return usedNs;
    };
    const thaw = async () => {
      if (frozenNode) await cluster.freeze(frozenNode, false);
      frozenNode = null;
    };
    return {
      async inject(node) {
        await cluster.freeze(node, true);
        frozenNode = node;
      },
      async measure(node) {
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
