import { diskControls, type NodeDisks } from '../disks/disks.js';
import { openTraceShell } from '../docker/network-shell.js';
import { LimitRemoved, type Nodes } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { CgroupFolders } from '../observe/cgroup.js';
import { pollUntil } from '../observe/clock.js';
import { diskLimitIn, diskOfVolume } from '../observe/disk.js';
import type { Cgroups } from './cgroups.js';
import { containerCpuHogs } from './container-cpu-hogs.js';
import { type Containers, EXIT_TIMEOUT_MS } from './containers.js';
import { sendSignal } from './helper.js';

interface ContainerNodesOptions {
  readonly nodes: readonly Node[];
  /** The name of the image that has iptables, tc and strace. */
  readonly toolsImage: string;
  /** The name of an image with a shell, for CPU hogs. */
  readonly hogImage: string;
  /** Default: the nodes have no disks of their own. */
  readonly disks?: NodeDisks | undefined;
  readonly label: string;
  /** Whether each start of a node makes a new network namespace. Default: false. */
  readonly losesNetwork?: boolean;
}

/** A process freezes only once it gets a CPU, or has left its system call. */
const FREEZING = { everyMs: 1, forMs: 1000 };

/** Starts, ends, limits and observes nodes in containers. It needs nothing of their images, not even a shell. */
export function containerNodes(containers: Containers, options: ContainerNodesOptions): Nodes {
  const { nodes, disks, label } = options;
  const machineOf = (node: Node) => containers.of(node).machine;
  const diskFor = (node: Node) => {
    const volume = disks?.volumes.get(node.name);
    return volume
      ? machineOf(node).read((read) => diskOfVolume(volume, read))
      : machineOf(node).containerDisk();
  };
  const findOwnDisks = async () => {
    const owners = nodes.filter(({ name }) => disks?.volumes.has(name));
    return new Map(await Promise.all(owners.map(async (node) => [node.name, await diskFor(node)] as const)));
  };
  let ownDisks: ReadonlyMap<string, string> | undefined;
  const toLocalMs = (node: Node, ms: number) => machineOf(node).remote?.clock.toLocalMs(ms) ?? ms;
  /** A node that has ended has no control group, and so no limits. */
  const change = async (node: Node, action: (cgroups: Cgroups, group: CgroupFolders) => Promise<void>) => {
    const { machine, group } = containers.of(node);
    if (group) await action(machine.cgroups, group);
  };
  const limitedPids = new Map<string, number | undefined>();
  const changeLimit = async (
    node: Node,
    resource: 'CPU' | 'memory',
    action: (cgroups: Cgroups, group: CgroupFolders) => Promise<boolean>,
  ) => {
    const { machine, group, pid } = containers.of(node);
    const limit = `${node.name} ${resource}`;
    const limitedPid = limitedPids.get(limit);
    limitedPids.set(limit, pid);
    const wasRemoved = group && (await action(machine.cgroups, group));
    // a node that restarts gets a new control group, without the limit
    if (wasRemoved && (await containers.inspect(node)).State.Pid === limitedPid)
      throw new LimitRemoved(node, resource);
  };
  const frozenNodes = new Set<string>();
  const throttledNodes = new Set<string>();
  return {
    nodes,
    cpus: [...containers.machines][0]?.engine.cpus,
    async state(node) {
      // `inspect` could wait for a health check that cannot start until the fault is lifted, and a lift asks for the state first
      const isStalled = frozenNodes.has(node.name) || throttledNodes.has(node.name);
      if (isStalled && (await containers.isRunning(node)))
        return { running: true, exitCode: null, killedForMemory: false };
      const { Running: running, ExitCode, OOMKilled, FinishedAt } = (await containers.inspect(node)).State;
      if (running) return { running, exitCode: null, killedForMemory: OOMKilled };
      const endedAtMs = toLocalMs(node, Date.parse(FinishedAt));
      return { running, exitCode: ExitCode, killedForMemory: OOMKilled, endedAtMs };
    },
    async signal(node, signal) {
      const trySignal = async () => {
        const { machine, id, pid, group } = containers.of(node);
        return pid && group ? sendSignal(machine.run, { id, pid, group }, signal) : undefined;
      };
      // the engine may have restarted the node, as its Compose file says
      const sentAtMs = (await trySignal()) ?? (await containers.findProcess(node).then(trySignal));
      if (sentAtMs === undefined) throw new Error(`${node.name} cannot get ${signal}: it is not running`);
      return toLocalMs(node, sentAtMs);
    },
    async start(node) {
      // the engine ignores a start while the old process is running
      if (!(await containers.waitForExit(node)))
        throw new Error(
          `${node.name} cannot be restarted: it did not exit within ${EXIT_TIMEOUT_MS / 1000} s`,
        );
      frozenNodes.delete(node.name);
      throttledNodes.delete(node.name);
      await containers.post(node, 'start');
      await containers.findProcess(node);
    },
    freeze(node, frozen) {
      if (frozen) frozenNodes.add(node.name);
      else frozenNodes.delete(node.name);
      return change(node, (cgroups, group) => cgroups.freeze(group, frozen));
    },
    async isFrozen(node) {
      const { machine, group } = containers.of(node);
      if (!group) return false;
      const readState = () => machine.read((read) => machine.cgroups.isFrozen(group, read));
      return (await pollUntil(readState, FREEZING)) ?? false;
    },
    pin: (node, cpu) => change(node, (cgroups, group) => cgroups.pin(group, cpu, machineOf(node).info.NCPU)),
    limitCpu(node, cpus, periodMs) {
      if (cpus === null) throttledNodes.delete(node.name);
      else throttledNodes.add(node.name);
      return changeLimit(node, 'CPU', (cgroups, group) => cgroups.limitCpu(group, cpus, periodMs));
    },
    limitMemory: (node, bytes) =>
      changeLimit(node, 'memory', (cgroups, group) => cgroups.limitMemory(group, bytes)),
    limitDisk: (node, bytesPerS) =>
      change(node, async (cgroups, group) => cgroups.limitDisk(group, await diskFor(node), bytesPerS)),
    async diskLimit(node) {
      const { machine, group } = containers.of(node);
      if (!group) return null;
      const disk = await diskFor(node);
      return machine.read((read) => diskLimitIn(group('blkio'), disk, read));
    },
    readKernelFile: (node, path) => machineOf(node).read((read) => read(path)),
    async networkShell(node) {
      const { machine, id, pid } = containers.of(node);
      const shell = await machine.networkShell(id);
      // the shell stays in the old network namespace
      return { ...shell, isStale: () => Boolean(options.losesNetwork) && containers.of(node).pid !== pid };
    },
    traceShell(node) {
      const { machine, id } = containers.of(node);
      return openTraceShell(machine.engine, id, options.toolsImage, label);
    },
    ...diskControls(disks),
    async usage() {
      ownDisks ??= await findOwnDisks();
      return containers.usage(ownDisks);
    },
    startCpuHogs: (count, cpu) =>
      containerCpuHogs(count, cpu, {
        nodes,
        machineOf,
        image: options.hogImage,
        label,
      }),
    log: (node) => containers.log(node),
  };
}
