import { cpuHogInjection } from './parts/cpu-hogs.js';
import type { Fault } from './parts/fault.js';

/** CPU hogs compete with one node for the cores of its host. The other nodes have hosts of their own. */
export default {
  needs: ['host-hogs'],
  async prepare({ cluster, severity }) {
    return cpuHogInjection(cluster, await cluster.startCpuHogs(severity));
  },
} satisfies Fault;
