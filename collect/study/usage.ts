import type { Cluster } from '../model/cluster.js';
import type { SliceReport } from '../model/load.js';
import { CLIENT, type Node, type NodeUsage } from '../model/node.js';

/** What was used between two readings. Null for a node that is not running. */
export interface Use {
  coresOf(node: Pick<Node, 'name'> | undefined): number | null;
  memoryOf(node: Node | undefined): number | null;
  majorFaultsOf(node: Node | undefined): number | null;
  /** Of all that runs in the cluster, except the load. */
  readonly serverCores: number;
  /** The two readings of each node. */
  readonly samples: readonly NodeUsage[];
}

export interface MeasuredSlice extends SliceReport {
  readonly use: Use;
}

export async function withUse(cluster: Cluster, slice: () => Promise<SliceReport>): Promise<MeasuredSlice> {
  const [before, start] = [await cluster.usage(), performance.now()];
  const report = await slice();
  const [after, end] = [await cluster.usage(), performance.now()];
  // on another machine, the nodes are idle while samples and orders travel
  const spanMs = cluster.clocks ? (report.end_ns - report.start_ns) / 1e6 : end - start;
  const find = (all: readonly NodeUsage[], node?: Pick<Node, 'name'>) =>
    all.find((one) => one.node === node?.name);
  const growth = (counter: 'cpu_ns' | 'major_faults', node?: Pick<Node, 'name'>) => {
    const [from, to] = [find(before, node)?.[counter], find(after, node)?.[counter]];
    return from == null || to == null || to < from ? null : Number(to) - Number(from);
  };
  const coresOf: Use['coresOf'] = (node) => {
    const ns = growth('cpu_ns', node);
    return ns === null ? null : ns / 1e6 / spanMs;
  };
  const servers = after.filter(({ node }) => node !== CLIENT);
  const use: Use = {
    coresOf,
    memoryOf: (node) => find(after, node)?.memory_bytes ?? null,
    majorFaultsOf: (node) => growth('major_faults', node),
    serverCores: servers.reduce((sum, { node: name }) => sum + (coresOf({ name }) ?? 0), 0),
    samples: [...before, ...after],
  };
  return { ...report, use };
}

/** The CPU time of all nodes and loads so far. */
export async function cpuNsOf(clusters: readonly Cluster[]): Promise<number> {
  const usages = (await Promise.all(clusters.map((one) => one.usage()))).flat();
  return usages.reduce((sum, { cpu_ns }) => sum + Number(cpu_ns ?? 0n), 0);
}
