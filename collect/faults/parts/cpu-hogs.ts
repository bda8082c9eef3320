import { confirmsFault } from '../../../src/vocabulary/evidence.js';
import { type CpuHogs, type Nodes, usageOf } from '../../model/cluster.js';
import type { Node, NodeUsage } from '../../model/node.js';
import type { Injection, Measurement } from './fault.js';

const MIN_CPU_S = 0.1;
/** Over a shorter time, the node's use of CPU before the fault would be chance. */
const MIN_LEAD_NS = 1e9;

/**
 * Takes CPU hogs that were started in advance and paused, and resumes them during the fault. The evidence is each hog's CPU time. Beside it
 * stands what the node had left, because the scheduler may give it the same with two hogs and with three.
 */
export function cpuHogInjection(cluster: Nodes, hogs: CpuHogs) {
  let referenceNs: readonly number[] = [];
  const usedSeconds = async () => (await hogs.cpuNs()).map((ns, i) => (ns - (referenceNs[i] ?? 0)) / 1e9);
  let withoutHogs: readonly NodeUsage[] = [];
  let atInjection: NodeUsage | undefined;
  let before: number | null = null;
  return {
    async onWorkloadStart() {
      withoutHogs = await cluster.usage();
    },
    async inject(node: Node) {
      referenceNs = await hogs.cpuNs();
      atInjection = await usageOf(cluster, node);
      before = coresBetween(
        withoutHogs.find((one) => one.node === node.name),
        atInjection,
        MIN_LEAD_NS,
      );
      await hogs.run(node);
    },
    async measure(node: Node) {
      const rows = hogMeasurements(await usedSeconds());
      const during = coresBetween(atInjection, await usageOf(cluster, node), 1);
      // a program that holds each row against its threshold must not take this one for a confirmation
      if (during !== null && rows.some(confirmsFault))
        rows.push({ metric: 'cpu_left', node: node.name, before, during, threshold: 0 });
      return rows;
    },
    async lift() {
      await hogs.pause();
      referenceNs = await hogs.cpuNs();
      withoutHogs = await cluster.usage();
    },
    async hasEnded() {
      const used = await usedSeconds();
      referenceNs = await hogs.cpuNs();
      return used.every((value) => value === 0);
    },
    cleanUp: () => hogs.end(),
    cpuNs: async () => (await hogs.cpuNs()).reduce((sum, ns) => sum + ns, 0),
  } satisfies Injection;
}

/** "burner" is the name of a CPU hog in datasets. */
function hogMeasurements(usedSeconds: readonly number[]): Measurement[] {
  return usedSeconds.map((during, i) => ({
    metric: 'burner_cpu_time',
    node: `burner${i + 1}`,
    before: null,
    during,
    threshold: MIN_CPU_S,
  }));
}

/** Returns null if a sample is missing, or the node has restarted between them. */
function coresBetween(
  from: NodeUsage | undefined,
  to: NodeUsage | undefined,
  minSpanNs: number,
): number | null {
  if (from?.cpu_ns == null || to?.cpu_ns == null || to.cpu_ns < from.cpu_ns) return null;
  const spanNs = Number(to.time_ns - from.time_ns);
  return spanNs < minSpanNs ? null : Number(to.cpu_ns - from.cpu_ns) / spanNs;
}
