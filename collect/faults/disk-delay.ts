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
    let atInjection = { begun: 0, ended: 0, totalMs: 0 };
    return {
      async inject(node) {
        atInjection = await flushesOf(node).read();
        await flushesOf(node).delay(severity);
      },
      async measure(node): Promise<Measurement[]> {
        const now = await flushesOf(node).read();
        const begun = now.begun - atInjection.begun;
        const ended = now.ended - atInjection.ended;
        const common = { node: node.name, before: null };
        const delayed = { ...common, metric: 'flushes_delayed', during: begun, threshold: 1 } as const;
        if (ended === 0) return [delayed];
        const meanMs = (now.totalMs - atInjection.totalMs) / ended;
        return [delayed, { ...common, metric: 'flush_time', during: meanMs, threshold: severity }];
      },
      lift: (node) => flushesOf(node).delay(0),
      async hasEnded(node) {
        const { begun, ended } = await flushesOf(node).read();
        return begun === ended;
      },
    };
  },
} satisfies Fault;
