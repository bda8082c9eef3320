import { usageOf } from '../model/cluster.js';
import type { NodeUsage } from '../model/node.js';
import type { Fault, Measurement } from './parts/fault.js';
import { readOnEachMachine } from './parts/kernel-file.js';
import { describeSwap } from './parts/swap-devices.js';

const MIB = 2 ** 20;
/** The limit is rounded to whole pages, because the kernel limits memory in pages. */
const PAGE_BYTES = 4096;

/**
 * Limits the node's RAM, and its swap to four times as much, as in the 2022 evaluation. The evidence is that the node hits the limit, or that
 * the limit has pushed out pages that the node had, which the kernel does not count as a hit.
 */
export default {
  needs: ['memory-limit'],
  endsAtRestart: true,
  async prepare({ cluster, severity }) {
    const limitBytes = Math.round((severity * MIB) / PAGE_BYTES) * PAGE_BYTES;
    let atInjection: NodeUsage | undefined;
    const swapTableOf = await readOnEachMachine(cluster, '/proc/swaps');
    let swap = '';
    return {
      async inject(node) {
        swap = describeSwap(swapTableOf(node));
        atInjection = await usageOf(cluster, node);
        await cluster.limitMemory(node, limitBytes);
      },
      describeInjection: () => swap,
      async measure(node) {
        const common = { node: node.name, before: null, threshold: 1 };
        const { running, killedForMemory } = await cluster.state(node);
        if (!running) return killedForMemory ? [{ ...common, metric: 'memory_kills', during: 1 }] : [];
        const { memory_limit_hits: hits, memory_bytes: during } = (await usageOf(cluster, node)) ?? {};
        if (hits == null) return [];
        const rows: Measurement[] = [
          { ...common, metric: 'memory_limit_hits', during: hits - (atInjection?.memory_limit_hits ?? 0) },
        ];
        const before = atInjection?.memory_bytes ?? 0;
        if (before > limitBytes && during != null)
          rows.push({
            metric: 'memory_used',
            node: node.name,
            before: before / MIB,
            during: during / MIB,
            threshold: limitBytes / MIB,
          });
        return rows;
      },
      lift: (node) => cluster.limitMemory(node, null),
      hasEnded: async (node) => (await usageOf(cluster, node))?.memory_limit_bytes !== limitBytes,
    };
  },
} satisfies Fault;
