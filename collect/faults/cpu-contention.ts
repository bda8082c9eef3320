import { CLIENT_NODE } from '../model/node.js';
import { cpuHogInjection } from './parts/cpu-hogs.js';
import type { Fault } from './parts/fault.js';

/** CPU hogs compete with all nodes for the host's cores. As in the 2022 evaluation, each CPU hog has the CPU weight of a node. */
export default {
  needs: ['cpu-hogs'],
  async prepare({ cluster, severity, hogCores }) {
    const hogs = cpuHogInjection(cluster, await cluster.startCpuHogs(severity, hogCores));
    if (hogCores === undefined) return hogs;
    const pinAll = (cores: string | null) =>
      Promise.all([...cluster.nodes, CLIENT_NODE].map((node) => cluster.pin(node, cores)));
    return {
      ...hogs,
      inject: (node) => pinAll(hogCores).then(() => hogs.inject(node)),
      lift: () => hogs.lift().then(() => pinAll(null)),
    };
  },
} satisfies Fault;
