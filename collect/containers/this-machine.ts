import { existsSync } from 'node:fs';
import { readIfThere } from '../../src/common/read-if-there.js';
import type { Engine } from '../docker/api.js';
import { openNetworkShell } from '../docker/network-shell.js';
import { cgroupOf, cgroupUsage, cgroupVersion, networkUsage } from '../observe/cgroup.js';
import { nowNs } from '../observe/clock.js';
import { diskOf, ifBlockDevice } from '../observe/disk.js';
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
  const info = await engine.call<EngineInfo>('GET', '/info');
  // a user who is not root may be unable to enter the folder above the engine's
  const usualDisk = existsSync(info.DockerRootDir) ? ifBlockDevice(diskOf(info.DockerRootDir)) : undefined;
  return {
    engine,
    info,
    read: async (parse) => parse(readIfThere),
    containerDisk: async () => diskOf(info.DockerRootDir),
    groupOf: async (pid) => cgroupOf(pid),
    async usage(node, pid, group, disk = usualDisk) {
      const time_ns = nowNs();
      const usage = cgroupUsage(group, readIfThere, cgroupVersion, disk);
      return usage && { time_ns, node, ...usage, ...networkUsage(pid) };
    },
    run: runBuffered,
    cgroups: new Cgroups(runBuffered, cgroupVersion),
    networkShell: (container) => openNetworkShell(engine, container, images.tools, label),
  };
}
