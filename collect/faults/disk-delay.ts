import { setTimeout as sleep } from 'node:timers/promises';
import type { Node } from '../model/node.js';
import type { Fault, Measurement } from './parts/fault.js';

/** Delays each flush of the node's disk. The evidence is the flushes that the disk has delayed since the injection. */
export default {
  needs: ['fuse'],
  requires: ['data-folder'],
  needsClientWorkload: true,
  async prepare({ cluster, severity }) {
    const flushesOf = (node: Node) => {
      const { flushes } = cluster.volume(node);
      if (!flushes) throw new Error(`the disk of ${node.name} cannot delay its flushes`);
      return flushes;
    };
    let atInjection = { count: 0, totalMs: 0 };
    return {
      async inject(node) {
        atInjection = await flushesOf(node).read();
        await flushesOf(node).delay(severity);
      },
      async measure(node): Promise<Measurement[]> {
        const now = await flushesOf(node).read();
        const count = now.count - atInjection.count;
        const common = { node: node.name, before: null };
        const delayed = { ...common, metric: 'flushes_delayed', during: count, threshold: 1 } as const;
        if (count === 0) return [delayed];
        const meanMs = (now.totalMs - atInjection.totalMs) / count;
        return [delayed, { ...common, metric: 'flush_time', during: meanMs, threshold: severity }];
      },
      lift: (node) => flushesOf(node).delay(0),
      async hasEnded(node) {
        const { count } = await flushesOf(node).read();
        await sleep(severity);
        return (await flushesOf(node).read()).count === count;
      },
    };
  },
} satisfies Fault;
