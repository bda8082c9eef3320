import { runningNodes, usageOf } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** A rate over a shorter time would be unreliable, because a throttled disk pauses, and then writes a lot at once. */
const MIN_SPAN_NS = 1e9;

/**
 * Limits how fast the node reads and writes. The kernel does not report how long a disk was throttled, so the evidence is that the node's
 * write rate falls to at most half, under the same load.
 */
export default {
  needs: ['disk-limit'],
  endsAtRestart: true,
  async prepare({ cluster, severity }) {
    const readCounter = async (node: Node) => {
      const usage = await usageOf(cluster, node);
      return usage && { timeNs: Number(usage.time_ns), bytes: usage.written_bytes ?? 0 };
    };
    type WriteCounter = Awaited<ReturnType<typeof readCounter>>;
    const bytesPerS = (from: WriteCounter, to: WriteCounter) => {
      if (!from || !to || to.timeNs - from.timeNs < MIN_SPAN_NS) return undefined;
      return ((to.bytes - from.bytes) / (to.timeNs - from.timeNs)) * 1e9;
    };
    const nodes = await runningNodes(cluster);
    // set "no limit" on each node: since Linux 6.10, the kernel does not count a node's writes until a limit has been set once
    for (const node of nodes) await cluster.limitDisk(node, null);
    const countersAtStart = new Map<string, WriteCounter>();
    let before: number | undefined;
    let from: WriteCounter;
    return {
      async onWorkloadStart() {
        // measure all nodes, because the target is not known yet
        for (const node of nodes) countersAtStart.set(node.name, await readCounter(node));
      },
      async inject(node) {
        from = await readCounter(node);
        // a run can inject this fault several times. Measure the normal rate only once, or it would include throttled time
        before ??= bytesPerS(countersAtStart.get(node.name), from);
        await cluster.limitDisk(node, severity);
      },
      async measure(node) {
        const during = bytesPerS(from, await readCounter(node));
        // if the node wrote nothing before the fault, there is nothing to compare
        if (!before || during === undefined) return [];
        return [{ metric: 'write_rate', node: node.name, before, during, threshold: before / 2 }];
      },
      async lift(node) {
        await cluster.limitDisk(node, null);
        // if the fault came too early to measure the normal rate, measure it between now and the next injection
        if (before === undefined) countersAtStart.set(node.name, await readCounter(node));
      },
      hasEnded: async (node) => (await cluster.diskLimit(node)) === null,
    };
  },
} satisfies Fault;
