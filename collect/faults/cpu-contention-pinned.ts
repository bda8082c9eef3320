import { allowedCpus } from '../observe/process.js';
import { cpuHogInjection } from './parts/cpu-hogs.js';
import type { Fault } from './parts/fault.js';

/** The first core that this process is allowed to use. In an LXD container, this is often not core 0. */
const CORE = Number.parseInt([...allowedCpus(process.pid)][0] ?? '0', 10);

/** Pins the CPU hogs and the node to the same core, so that the other nodes can use the other cores undisturbed. */
export default {
  needs: ['cpu-hogs', 'pinning'],
  endsAtRestart: true,
  async prepare({ cluster, severity, pinnedCore }) {
    const hogs = cpuHogInjection(cluster, await cluster.startCpuHogs(severity, pinnedCore ?? CORE));
    if (pinnedCore !== undefined) return hogs;
    return {
      ...hogs,
      async inject(node) {
        await cluster.pin(node, CORE);
        await hogs.inject(node);
      },
      async lift(node) {
        await hogs.lift();
        await cluster.pin(node, null);
      },
    };
  },
} satisfies Fault;
