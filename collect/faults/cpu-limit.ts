import { type Node, usageOf } from '../runtimes/parts/runtime.js';
import type { Fault } from './parts/fault.js';

/** The fault is confirmed if the node is throttled for this share of the time. A brief burst, as at the start, stays below it. */
const MIN_SHARE = 0.05;

export default {
  needs: ['cpu-limit'],
  async prepare({ cluster, severity }) {
    let reference: { timeNs: bigint; throttledNs: bigint } | undefined;
    const readThrottling = async (node: Node) => {
      const usage = await usageOf(cluster, node);
      return usage && { timeNs: usage.time_ns, throttledNs: usage.cpu_throttled_ns ?? 0n };
    };
    return {
      async inject(node) {
        // the first call of `measure` sets `reference`, because reading the counter here would delay the limit
        reference = undefined;
        await cluster.limitCpu(node, severity);
      },
      async measure(node) {
        const now = await readThrottling(node);
        reference ??= now;
        if (!now || !reference || now.timeNs <= reference.timeNs) return [];
        const during =
          Number(now.throttledNs - reference.throttledNs) / Number(now.timeNs - reference.timeNs);
        return [{ metric: 'throttled_share', node: node.name, before: null, during, threshold: MIN_SHARE }];
      },
      async lift(node) {
        await cluster.limitCpu(node, null);
        reference = (await readThrottling(node)) ?? reference;
      },
      async hasEnded(node) {
        const now = await readThrottling(node);
        const last = reference;
        reference = now ?? last;
        return !!now && !!last && now.timeNs > last.timeNs && now.throttledNs === last.throttledNs;
      },
    };
  },
} satisfies Fault;
