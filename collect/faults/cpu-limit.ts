import { usageOf } from '../model/cluster.js';
import { whyLimitExceedsBudget } from '../model/cpu-budget.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** The fault is confirmed if the node is throttled for this share of the time. Brief throttling, as at a node's start, is not enough. */
const MIN_THROTTLED_SHARE = 0.05;

export default {
  needs: ['cpu-limit'],
  endsAtRestart: true,
  async prepare({ cluster, severity, cpuPeriodMs }) {
    // a limit that is a percentage of the normal use is not known when the runs are planned
    const refusal = whyLimitExceedsBudget(severity, cluster.cpuBudget);
    if (refusal) throw new Error(refusal);
    /** An earlier reading of the throttled time. `measure` and `hasEnded` compare their new reading with it. */
    let earlier: Awaited<ReturnType<typeof readThrottling>>;
    let isLifted = false;
    const readThrottling = async (node: Node) => {
      const usage = await usageOf(cluster, node);
      return usage && { timeNs: usage.time_ns, throttledNs: usage.cpu_throttled_ns ?? 0n };
    };
    return {
      async inject(node) {
        // `measure` takes the first reading, because reading the counter here would delay the limit
        earlier = undefined;
        isLifted = false;
        await cluster.limitCpu(node, severity, cpuPeriodMs);
      },
      async measure(node) {
        const now = await readThrottling(node);
        earlier ??= now;
        if (!now || !earlier || now.timeNs <= earlier.timeNs) return [];
        const during = Number(now.throttledNs - earlier.throttledNs) / Number(now.timeNs - earlier.timeNs);
        return [
          {
            metric: 'throttled_share',
            node: node.name,
            before: null,
            during,
            threshold: MIN_THROTTLED_SHARE,
          },
        ];
      },
      async lift(node) {
        await cluster.limitCpu(node, null);
        isLifted = true;
        earlier = (await readThrottling(node)) ?? earlier;
      },
      /** The fault has ended when the throttled time no longer grows from one reading to the next. */
      async hasEnded(node) {
        // a budget keeps throttling a busy node, so only the lift can tell
        if (cluster.cpuBudget !== undefined) return isLifted;
        const now = await readThrottling(node);
        const previous = earlier;
        earlier = now ?? previous;
        if (!now || !previous) return false;
        return now.timeNs > previous.timeNs && now.throttledNs === previous.throttledNs;
      },
    };
  },
} satisfies Fault;
