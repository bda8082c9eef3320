import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { createContainer } from '../docker/containers.js';
import type { CpuHogs } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { CgroupFolders } from '../observe/cgroup.js';
import { pollUntil } from '../observe/clock.js';
import type { Machine } from './machine.js';

const LOOP = 'while :; do :; done';
const START_TIMEOUT_MS = 30_000;

interface HogPlace {
  readonly nodes: readonly Node[];
  readonly machineOf: (node: Node) => Machine;
  readonly image: string;
  readonly label: string;
}

interface Hog {
  readonly machine: Machine;
  readonly id: string;
  readonly pid: number;
  readonly group: CgroupFolders;
}

/**
 * Starts frozen CPU hogs in containers. As in the 2022 evaluation, each has the CPU weight of a node. The target is not known yet, so every
 * machine with a node gets `count` hogs, and only those on the target's machine are run.
 */
export async function containerCpuHogs(
  count: number,
  cpu: number | undefined,
  place: HogPlace,
): Promise<CpuHogs> {
  const machines = [...new Set(place.nodes.map(place.machineOf))];
  const startOnEachMachine = () => allOrFirstError(machines.map((machine) => startHog(machine, cpu, place)));
  const copiesOfEachHog = await allOrFirstError(Array.from({ length: count }, startOnEachMachine));
  const all = copiesOfEachHog.flat();
  let running: Hog[] = [];
  return {
    run(target) {
      running = all.filter(({ machine }) => machine === place.machineOf(target));
      return freeze(running, false);
    },
    pause: () => freeze(running, true),
    cpuNs: () => Promise.all(copiesOfEachHog.map(totalCpuNs)),
    async end() {
      await allOrFirstError(all.map(removeHog));
    },
  };
}

async function startHog(machine: Machine, cpu: number | undefined, { image, label }: HogPlace): Promise<Hog> {
  const { engine } = machine;
  const id = await createContainer(engine, label, {
    Image: image,
    Entrypoint: ['sh', '-c', LOOP],
    // CPU hogs need no network of their own, and creating networks would double the time to start
    HostConfig: { NetworkMode: 'host', CpusetCpus: cpu?.toString() },
  });
  await engine.call('POST', `/containers/${id}/start`);
  const { State } = await engine.call<{ State: { Pid: number } }>('GET', `/containers/${id}/json`);
  // the engine responds before the program is loaded. Frozen at that moment, the container could not be removed after a crash
  const isLoaded = () => machine.read((read) => read(`/proc/${State.Pid}/cmdline`)?.includes(LOOP) ?? true);
  await pollUntil(isLoaded, { everyMs: 5, forMs: START_TIMEOUT_MS });
  const group = await machine.groupOf(State.Pid);
  if (!group) throw new Error('a CPU hog has ended at its start');
  await machine.cgroups.freeze(group, true);
  return { machine, id, pid: State.Pid, group };
}

async function freeze(hogs: readonly Hog[], frozen: boolean): Promise<void> {
  await Promise.all(hogs.map(({ machine, group }) => machine.cgroups.freeze(group, frozen)));
}

async function totalCpuNs(hogs: readonly Hog[]): Promise<number> {
  const usages = await Promise.all(hogs.map(({ machine, id, pid, group }) => machine.usage(id, pid, group)));
  return usages.reduce((sum, usage) => sum + Number(usage?.cpu_ns ?? 0n), 0);
}

async function removeHog({ machine, id, group }: Hog): Promise<void> {
  // a frozen container cannot be killed
  await machine.cgroups.freeze(group, false);
  await machine.engine.call('DELETE', `/containers/${id}?force=1`);
}
