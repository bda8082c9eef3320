import { createContainer } from '../docker/containers.js';
import type { CpuHogs } from '../model/cluster.js';
import { cgroupUsage } from '../observe/cgroup.js';
import type { Machine } from './machine.js';

/** Starts CPU hogs in containers, as in the 2022 evaluation. Each container has the CPU weight of a node, and is frozen at first. */
export async function containerCpuHogs(
  count: number,
  cpu: number | undefined,
  { machine, image, label }: { machine: Machine; image: string; label: string },
): Promise<CpuHogs> {
  const { engine } = machine;
  const post = (id: string, verb: string) => engine.call('POST', `/containers/${id}/${verb}`);
  const start = async () => {
    const id = await createContainer(engine, label, {
      Image: image,
      Entrypoint: ['sh', '-c', 'while :; do :; done'],
      // CPU hogs need no network of their own, and creating networks would double the time to start
      HostConfig: { NetworkMode: 'host', CpusetCpus: cpu?.toString() },
    });
    await post(id, 'start');
    await post(id, 'pause');
    const { State } = await engine.call<{ State: { Pid: number } }>('GET', `/containers/${id}/json`);
    return { id, group: (await machine.groupOf(State.Pid))! };
  };
  const hogs = await Promise.all(Array.from({ length: count }, start));
  const freeze = async (frozen: boolean) => {
    await Promise.all(
      hogs.map(async ({ id, group }) => {
        if (!(await machine.freeze(group, frozen))) await post(id, frozen ? 'pause' : 'unpause');
      }),
    );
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
