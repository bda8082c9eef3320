import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { containerLog, copyOut, createContainer } from '../../docker/containers.js';
import { openTraceShell } from '../../docker/network-shell.js';
import type { Load } from '../../load/config.js';
import { voterCountOf } from '../../load/node-roles.js';
import type { CgroupFolders } from '../../observe/cgroup.js';
import { pollUntil } from '../../observe/clock.js';
import { diskLimitIn, diskOf, limitDiskIn } from '../../observe/disk.js';
import { engineLimits } from './cgroup-limits.js';
import { containerCpuHogs } from './container-cpu-hogs.js';
import type { Machine } from './machine.js';
import { clientConfigJson } from './node-arguments.js';
import { type ContainerDetails, replaceContainer } from './replace-container.js';
import {
  CLIENT,
  type Cluster,
  type ClusterSpec,
  losesAddress,
  type Node,
  type NodeUsage,
} from './runtime.js';
import { startInTurn } from './start-in-turn.js';
import { cutPower, type Volume } from './volume.js';

const CLIENT_OUTPUT = '/results';
/** How long to wait for a node to exit. In a graceful shutdown, the handover of leadership can already take 10 s. */
const EXIT_TIMEOUT_MS = 30_000;

interface Container {
  readonly machine: Machine;
  readonly id: string;
  /** `pid` and `group`, the cgroup of the process, are undefined until the container is started. */
  readonly pid?: number;
  readonly group?: CgroupFolders | undefined;
}

interface ContainerClusterOptions {
  readonly nodes: readonly Node[];
  readonly spec: ClusterSpec;
  readonly containers: ReadonlyMap<string, Container>;
  /** Returns the name of the image for a release. The client can have another release than the nodes. */
  readonly imageOf: (release: string) => string;
  /** Where the client runs, if there is one: its machine, and the network that it joins. */
  readonly client: { readonly machine: Machine; readonly network: string };
  /** The name of the image that has iptables, tc and strace. */
  readonly toolsImage: string;
  readonly volumes: ReadonlyMap<string, Volume>;
  readonly label: string;
  /** Rejects when a host is lost. Undefined for a cluster on one machine. */
  readonly hostLoss?: Promise<never>;
  readonly multiHostMethods?: Pick<Cluster, 'whyHostLost' | 'hostCpu' | 'clocks'>;
  readonly down: () => Promise<void>;
}

/** Runs the nodes of a cluster in containers that the caller has created, on one machine or on several. */
export async function containerCluster(options: ContainerClusterOptions): Promise<Cluster> {
  const { nodes, spec, volumes, label, imageOf, hostLoss = new Promise<never>(() => {}) } = options;
  const image = imageOf(spec.release);
  const containers = new Map(options.containers);
  const logsOfReplaced = new Map<string, string>();
  const client: Node | null = spec.load ? { name: CLIENT, address: { host: CLIENT, port: 0 } } : null;
  const driver = client ?? nodes.find(({ name }) => name === spec.driver)!;

  const containerOf = (node: Node) => containers.get(node.name)!;
  const call = <T>(node: Node, method: string, path: string, body?: unknown) => {
    const { machine, id } = containerOf(node);
    return machine.engine.call<T>(method, `/containers/${id}${path}`, body);
  };
  const post = (node: Node, verb: string, body?: unknown) => call(node, 'POST', `/${verb}`, body);
  const inspect = async (node: Node) => (await call<ContainerDetails>(node, 'GET', '/json')).State;
  const diskFor = (node: Node) => diskOf(containerOf(node).machine.info.DockerRootDir);
  const waitForExit = (node: Node, forMs: number) =>
    pollUntil(async () => !(await inspect(node)).Running, { everyMs: 20, forMs });
  /** Tries `changeCgroup` first, because the engine takes up to 250 ms. If that is not possible, posts `verb` and `body` to the engine. */
  const applyChange = async (
    node: Node,
    changeCgroup: (machine: Machine, group: CgroupFolders) => Promise<boolean>,
    verb: string,
    body?: unknown,
  ) => {
    const { machine, group } = containerOf(node);
    if (!group || !(await changeCgroup(machine, group))) await post(node, verb, body);
  };
  const log = async (node: Node) => {
    const { machine, id } = containerOf(node);
    return (logsOfReplaced.get(node.name) ?? '') + (await containerLog(machine.engine, id));
  };

  const start = async (node: Node) => {
    // the engine ignores a start while the old process is running
    if (!(await waitForExit(node, EXIT_TIMEOUT_MS)))
      throw new Error(`${node.name} cannot be restarted: it did not exit within ${EXIT_TIMEOUT_MS / 1000} s`);
    // after an OOM kill, the container can still have the fault's memory limit. Remove it, or the engine would apply it to the new process
    if ((await inspect(node)).OOMKilled)
      await post(node, 'update', engineLimits.memory(null, containerOf(node).machine.info));
    await post(node, 'start');
    const { Pid: pid } = await inspect(node);
    const { machine, id } = containerOf(node);
    containers.set(node.name, { machine, id, pid, group: await machine.groupOf(pid) });
  };
  const startVoters = () => startInTurn(nodes.slice(0, voterCountOf(spec.nodeSettings)), start);
  const replace = async (node: Node, mode: Parameters<typeof replaceContainer>[2]) => {
    const { machine, id } = containerOf(node);
    const place = { engine: machine.engine, spec, nodes, volumes };
    containers.set(node.name, { machine, id: await replaceContainer(id, node, mode, place) });
  };
  const addClient = async (load: Load) => {
    const { machine, network } = options.client;
    const id = await createContainer(machine.engine, label, {
      Image: imageOf(load.settings.release ?? spec.release),
      // the configuration is passed in the environment, because copying a file into the container would take another request to the engine
      Env: [`CONFIG=${clientConfigJson(nodes, { ...spec, load })}`],
      Entrypoint: ['sh', '-c'],
      Cmd: [
        `printf %s "$CONFIG" >/config.json && exec dqlite-client load --config /config.json --out ${CLIENT_OUTPUT}`,
      ],
      HostConfig: { NetworkMode: network, Init: true },
    });
    containers.set(CLIENT, { machine, id });
  };
  const exitOfDriver = () => {
    // without `next-exit`, the engine would report a client that has not been started yet as ended
    const path = client ? '/wait?condition=next-exit' : '/wait';
    const answer = call<{ StatusCode: number }>(driver, 'POST', path);
    const exit = Promise.race([answer.then(({ StatusCode }) => StatusCode), hostLoss]);
    exit.catch(() => {}); // avoids an unhandled rejection if the run has already failed
    return exit;
  };
  const readUsage = async () => {
    const usages = [...containers].map(([name, { machine, pid, group }]) =>
      pid && group ? machine.usage(name, pid, group) : undefined,
    );
    return (await Promise.all(usages)).filter((one) => one !== undefined);
  };
  let pendingUsage: Promise<NodeUsage[]> | undefined;

  await startVoters();
  if (spec.load) await addClient(spec.load);
  const cluster: Cluster = {
    ...options.multiHostMethods,
    nodes,
    driver,
    driverExit: exitOfDriver(),
    ...(client && {
      startClient: () => start(client),
      async withLoad(load) {
        await call(client, 'DELETE', '?force=1&v=1');
        await addClient(load);
        for (const one of containers.values()) one.machine.forgetOldClockOffsets?.();
        return { ...cluster, driverExit: exitOfDriver() };
      },
      async renew() {
        await Promise.all(nodes.map((node) => replace(node, 'reset')));
        await startVoters();
      },
    }),
    async state(node) {
      const { Running: running, ExitCode, OOMKilled } = await inspect(node);
      return { running, exitCode: running ? null : ExitCode, killedForMemory: OOMKilled };
    },
    async signal(node, signal) {
      const { machine, id, pid } = containerOf(node);
      if (pid && (await machine.signal(pid, id, signal))) return;
      await post(node, `kill?signal=${signal}`);
      if (signal === 'SIGKILL') await waitForExit(node, 1000); // wait, because the node can answer requests until it is dead
    },
    start,
    async restartWith(node, mode) {
      await waitForExit(node, EXIT_TIMEOUT_MS);
      logsOfReplaced.set(node.name, await log(node));
      await replace(node, mode);
      await start(node);
    },
    freeze: (node, frozen) =>
      applyChange(node, (machine, group) => machine.freeze(group, frozen), frozen ? 'pause' : 'unpause'),
    pin(node, cpu) {
      const limit = engineLimits.pin(cpu, containerOf(node).machine.info);
      return applyChange(node, (machine, group) => machine.pin(group, limit.CpusetCpus), 'update', limit);
    },
    limitCpu: (node, cpus) =>
      applyChange(node, (machine, group) => machine.limitCpu(group, cpus), 'update', engineLimits.cpu(cpus)),
    limitMemory(node, bytes) {
      const limit = engineLimits.memory(bytes, containerOf(node).machine.info);
      return applyChange(node, (machine, group) => machine.limitMemory(group, bytes), 'update', limit);
    },
    limitDisk: async (node, bytesPerS) =>
      limitDiskIn(containerOf(node).group!('blkio'), diskFor(node), bytesPerS),
    diskLimit: async (node) => diskLimitIn(containerOf(node).group!('blkio'), diskFor(node)),
    async networkShell(node) {
      const container = containerOf(node);
      const shell = await container.machine.networkShell(container.id);
      // if nodes are set up to lose their IP address on exit, each start makes a new network namespace, but the shell stays in the old one
      return { ...shell, isStale: () => losesAddress(spec) && containerOf(node).pid !== container.pid };
    },
    traceShell: (node) => openTraceShell(containerOf(node).id, options.toolsImage, label),
    volume: (node) => volumes.get(node.name)!,
    cutPower: () => cutPower([...volumes.values()]),
    async usage() {
      // concurrent calls share one reading, so that requests do not pile up on a slow machine
      pendingUsage ??= readUsage().finally(() => {
        pendingUsage = undefined;
      });
      return pendingUsage;
    },
    startCpuHogs: (count, cpu) =>
      containerCpuHogs(count, cpu, { machine: containerOf(nodes[0]!).machine, image, label }),
    async copyDriverOutput(folder) {
      const { machine, id } = containerOf(driver);
      const { host, port } = driver.address;
      const outputFolder = client ? CLIENT_OUTPUT : `/tmp/dqlite-benchmark/${host}:${port}/results`;
      await copyOut(machine.engine, id, outputFolder, folder);
      const filesWithTimes = client ? ['client.json'] : await readdir(folder);
      for (const name of filesWithTimes) await machine.convertTimes?.(join(folder, name));
    },
    log,
    down: options.down,
  };
  return cluster;
}
