import { hostDisks } from '../disks/volume.js';
import { openTraceShell } from '../docker/network-shell.js';
import type { Nodes } from '../model/cluster.js';
import type { Disks, Volume } from '../model/disks.js';
import type { Node } from '../model/node.js';
import type { CgroupFolders } from '../observe/cgroup.js';
import { diskLimitIn, diskOf, limitDiskIn } from '../observe/disk.js';
import { engineLimits } from './cgroup-limits.js';
import { containerCpuHogs } from './container-cpu-hogs.js';
import { type Containers, EXIT_TIMEOUT_MS } from './containers.js';
import type { Machine } from './machine.js';

interface ContainerNodesOptions {
  readonly nodes: readonly Node[];
  /** The name of the image that has iptables, tc and strace. */
  readonly toolsImage: string;
  /** The name of an image with a shell, for CPU hogs. */
  readonly hogImage: string;
  readonly volumes: ReadonlyMap<string, Volume>;
  /** The disks that the nodes have in place of `volumes`. Default: none. */
  readonly disks?: Disks | undefined;
  readonly label: string;
  /** Whether each start of a node makes a new network namespace. Default: false. */
  readonly losesNetwork?: boolean;
  /** The limits that nodes have without a fault, by name, in the format of Docker's API. Default: none. */
  readonly ownLimits?: ReadonlyMap<string, OwnLimits>;
}

export type OwnLimits = Partial<Record<keyof typeof engineLimits, Record<string, unknown>>>;

/** Starts, ends, limits and observes nodes in containers. It needs nothing of their images, not even a shell. */
export function containerNodes(containers: Containers, options: ContainerNodesOptions): Nodes {
  const { nodes, volumes, label, ownLimits } = options;
  const infoOf = (node: Node) => containers.of(node).machine.info;
  const diskFor = (node: Node) => diskOf(infoOf(node).DockerRootDir);
  /** Tries `changeCgroup` first, because the engine takes up to 250 ms. If that is not possible, posts `verb` and `body` to the engine. */
  const applyChange = async (
    node: Node,
    changeCgroup: (machine: Machine, group: CgroupFolders) => Promise<boolean>,
    verb: string,
    body?: unknown,
  ) => {
    const { machine, group } = containers.of(node);
    if (!group || !(await changeCgroup(machine, group))) await containers.post(node, verb, body);
  };
  /** Gives a node its own limit back, if it has one. Otherwise, returns undefined. */
  const restore = (node: Node, kind: keyof OwnLimits) => {
    const limit = ownLimits?.get(node.name)?.[kind];
    return limit && containers.post(node, 'update', limit);
  };
  return {
    nodes,
    async state(node) {
      const { Running: running, ExitCode, OOMKilled } = (await containers.inspect(node)).State;
      return { running, exitCode: running ? null : ExitCode, killedForMemory: OOMKilled };
    },
    async signal(node, signal) {
      const { machine, id, pid } = containers.of(node);
      if (pid && (await machine.signal(pid, id, signal))) return;
      await containers.post(node, `kill?signal=${signal}`);
      if (signal === 'SIGKILL') await containers.waitForExit(node, 1000); // wait, because the node can answer requests until it is dead
    },
    async start(node) {
      // the engine ignores a start while the old process is running
      if (!(await containers.waitForExit(node)))
        throw new Error(
          `${node.name} cannot be restarted: it did not exit within ${EXIT_TIMEOUT_MS / 1000} s`,
        );
      // after an OOM kill, the container can still have the fault's memory limit. Remove it, or the engine would apply it to the new process
      if ((await containers.inspect(node)).State.OOMKilled)
        await (restore(node, 'memory') ??
          containers.post(node, 'update', engineLimits.memory(null, infoOf(node))));
      await containers.post(node, 'start');
      await containers.findProcess(node);
    },
    freeze: (node, frozen) =>
      applyChange(node, (machine, group) => machine.freeze(group, frozen), frozen ? 'pause' : 'unpause'),
    pin(node, cpu) {
      const limit = engineLimits.pin(cpu, infoOf(node));
      const restored = cpu === null && restore(node, 'pin');
      return (
        restored ||
        applyChange(node, (machine, group) => machine.pin(group, limit.CpusetCpus), 'update', limit)
      );
    },
    limitCpu(node, cpus) {
      // the engine refuses a quota for a container that has its limit in NanoCpus
      const hasNanoCpus = cpus !== null && ownLimits?.get(node.name)?.cpu?.['NanoCpus'];
      const limit = hasNanoCpus ? { NanoCpus: Math.round(cpus * 1e9) } : engineLimits.cpu(cpus);
      const restored = cpus === null && restore(node, 'cpu');
      return (
        restored || applyChange(node, (machine, group) => machine.limitCpu(group, cpus), 'update', limit)
      );
    },
    limitMemory(node, bytes) {
      const limit = engineLimits.memory(bytes, infoOf(node));
      const restored = bytes === null && restore(node, 'memory');
      return (
        restored || applyChange(node, (machine, group) => machine.limitMemory(group, bytes), 'update', limit)
      );
    },
    limitDisk: async (node, bytesPerS) =>
      limitDiskIn(containers.of(node).group!('blkio'), diskFor(node), bytesPerS),
    diskLimit: async (node) => diskLimitIn(containers.of(node).group!('blkio'), diskFor(node)),
    async networkShell(node) {
      const { machine, id, pid } = containers.of(node);
      const shell = await machine.networkShell(id);
      // the shell stays in the old network namespace
      return { ...shell, isStale: () => Boolean(options.losesNetwork) && containers.of(node).pid !== pid };
    },
    traceShell: (node) => openTraceShell(containers.of(node).id, options.toolsImage, label),
    volume: (node) => volumes.get(node.name)!,
    power: { disks: [...hostDisks([...volumes.values()]), ...(options.disks ? [options.disks] : [])] },
    usage: () => containers.usage(),
    startCpuHogs: (count, cpu) =>
      containerCpuHogs(count, cpu, {
        machine: containers.of(nodes[0]!).machine,
        image: options.hogImage,
        label,
      }),
    log: (node) => containers.log(node),
  };
}

/** Returns the limits of a container, from the `HostConfig` that the engine reports for it. */
export function ownLimitsOf(hostConfig: Record<string, unknown>): OwnLimits {
  const { NanoCpus, CpuQuota, CpuPeriod, Memory, MemorySwap, CpusetCpus } = hostConfig;
  return {
    cpu: NanoCpus
      ? { NanoCpus }
      : Number(CpuQuota) > 0
        ? { CpuQuota, CpuPeriod: CpuPeriod || 100_000 }
        : undefined,
    memory: Memory ? { Memory, MemorySwap } : undefined,
    pin: CpusetCpus ? { CpusetCpus } : undefined,
  };
}
