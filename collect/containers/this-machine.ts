import type { Engine } from '../docker/api.js';
import { openNetworkShell } from '../docker/network-shell.js';
import { cgroupOf, cgroupUsage, networkUsage } from '../observe/cgroup.js';
import { nowNs, pollUntil } from '../observe/clock.js';
import { processUsage } from '../observe/process.js';
import { cpuSettings, freezeSettings, limitMemoryIn, pinSettings, writeSettings } from './cgroup-limits.js';
import type { EngineInfo, Machine } from './machine.js';

export async function thisMachine(engine: Engine, toolsImage: string, label: string): Promise<Machine> {
  return {
    engine,
    info: await engine.call<EngineInfo>('GET', '/info'),
    groupOf: async (pid) => cgroupOf(pid),
    async usage(node, pid, group) {
      const time_ns = nowNs();
      const usage = cgroupUsage(group);
      return usage && { time_ns, node, ...usage, ...networkUsage(pid) };
    },
    async signal(pid, _container, signal) {
      if (!tryChange(() => process.kill(pid, signal))) return false;
      // wait, because a node can answer requests until it is dead
      if (signal === 'SIGKILL') await pollUntil(() => !processUsage(pid), { everyMs: 1, forMs: 100 });
      return true;
    },
    freeze: async (group, frozen) => tryChange(() => writeSettings(freezeSettings(group, frozen))),
    pin: async (group, cpus) => tryChange(() => writeSettings(pinSettings(group, cpus))),
    limitCpu: async (group, cpus) => tryChange(() => writeSettings(cpuSettings(group, cpus))),
    limitMemory: async (group, bytes) => tryChange(() => limitMemoryIn(group, bytes)),
    networkShell: (container) => openNetworkShell(container, toolsImage, label),
  };
}

/** Returns false if this user is not allowed to make the change, or if the cgroup file does not exist. */
function tryChange(change: () => void): boolean {
  try {
    change();
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (['EACCES', 'EPERM', 'EROFS', 'ENOENT'].includes(code)) return false;
    throw error;
  }
}
