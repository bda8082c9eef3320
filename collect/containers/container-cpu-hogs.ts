import { createContainer } from '../docker/containers.js';
import type { CpuHogs } from '../model/cluster.js';
import { cgroupUsage } from '../observe/cgroup.js';
import type { Machine } from './machine.js';

/** Starts CPU hogs in containers, as in the 2022 evaluation. Each container has the CPU weight of a node, and is frozen at first. */
export async function containerCpuHogs(
  count: number,
  cpu: number | string | undefined,
  { machine, image, label }: { machine: Machine; image: string; label: string },
): Promise<CpuHogs> {
  const { engine } = machine;
  const start = async () => {
    const id = await createContainer(engine, label, {
      Image: image,
      Entrypoint: ['sh', '-c', 'while :; do :; done'],
      // CPU hogs need no network of their own, and creating networks would double the time to start
      HostConfig: { NetworkMode: 'host', CpusetCpus: cpu?.toString() },
    });
    await engine.call('POST', `/containers/${id}/start`);
    const { State } = await engine.call<{ State: { Pid: number } }>('GET', `/containers/${id}/json`);
    const group = await machine.groupOf(State.Pid);
    if (!group) throw new Error('a CPU hog has ended at its start');
    await machine.cgroups.freeze(group, true);
    return { id, group };
  };
  const hogs = await Promise.all(Array.from({ length: count }, start));
  const freeze = async (frozen: boolean) => {
    await Promise.all(hogs.map(({ group }) => machine.cgroups.freeze(group, frozen)));
  };
  return {
    run: () => freeze(false),
    pause: () => freeze(true),
    cpuNs: async () => hogs.map(({ group }) => Number(cgroupUsage(group)?.cpu_ns ?? 0n)),
    async end() {
      // thaw first, because a frozen container cannot be killed
      await freeze(false);
      await Promise.all(hogs.map(({ id }) => engine.call('DELETE', `/containers/${id}?force=1&v=1`)));
    },
  };
}
