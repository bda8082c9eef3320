import { usageOf } from '../model/cluster.js';
import type { Fault } from './parts/fault.js';

const MIB = 2 ** 20;
/** The limit is rounded to whole pages, because the kernel limits memory in pages. */
const PAGE_BYTES = 4096;

/** Limits the node's RAM, and its swap to four times as much, as in the 2022 evaluation. The evidence is that the node hits the limit. */
export default {
  needs: ['memory-limit'],
  async prepare({ cluster, severity }) {
    const limitBytes = Math.round((severity * MIB) / PAGE_BYTES) * PAGE_BYTES;
    let hitsBefore = 0;
    return {
      async inject(node) {
        hitsBefore = (await usageOf(cluster, node))?.memory_limit_hits ?? 0;
        await cluster.limitMemory(node, limitBytes);
      },
      async measure(node) {
        const common = { node: node.name, before: null, threshold: 1 };
        const { running, killedForMemory } = await cluster.state(node);
        if (!running) return killedForMemory ? [{ ...common, metric: 'memory_kills', during: 1 }] : [];
        const hits = (await usageOf(cluster, node))?.memory_limit_hits;
        if (hits == null) return [];
        return [{ ...common, metric: 'memory_limit_hits', during: hits - hitsBefore }];
      },
      lift: (node) => cluster.limitMemory(node, null),
      hasEnded: async (node) => (await usageOf(cluster, node))?.memory_limit_bytes !== limitBytes,
    };
  },
} satisfies Fault;
