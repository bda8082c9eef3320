import type { Engine } from '../docker/api.js';
import { openNetworkShell } from '../docker/network-shell.js';
import { cgroupOf, cgroupUsage, cgroupVersion, networkUsage } from '../observe/cgroup.js';
import { nowNs } from '../observe/clock.js';
import { Cgroups } from './cgroups.js';
import { openHelperShell } from './helper.js';
import type { EngineInfo, Machine } from './machine.js';

/**
 * Starts the helper of this machine, which ends when the containers of `label` are removed. Any user can read the control groups, so samples
 * do not need it.
 * @param images `helper` needs only a shell. `tools` has iptables and tc, and need not exist unless a fault uses them
 */
export async function thisMachine(
  engine: Engine,
  images: { helper: string; tools: string },
  label: string,
): Promise<Machine> {
  const { runBuffered } = await openHelperShell(images.helper, label, [
    '--network',
    'none',
    '--entrypoint',
    '',
  ]);
  return {
    engine,
    info: await engine.call<EngineInfo>('GET', '/info'),
    groupOf: async (pid) => cgroupOf(pid),
    async usage(node, pid, group) {
      const time_ns = nowNs();
      const usage = cgroupUsage(group);
      return usage && { time_ns, node, ...usage, ...networkUsage(pid) };
    },
    run: runBuffered,
    cgroups: new Cgroups(runBuffered, cgroupVersion),
    networkShell: (container) => openNetworkShell(container, images.tools, label, engine.cpus),
  };
}
