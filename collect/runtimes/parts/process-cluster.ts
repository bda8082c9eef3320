import { EventEmitter, once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { cp, readFile, rm } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { execa } from 'execa';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { Cgroups } from '../../containers/cgroups.js';
import { diskControls } from '../../disks/disks.js';
import { makeHostDisks, removeHostDisks } from '../../disks/host-disks.js';
import { openShell } from '../../docker/network-shell.js';
import type { Cluster, ClusterSpec, DriverProcess } from '../../model/cluster.js';
import { LimitRemoved } from '../../model/cluster.js';
import { cpuQuotaOf } from '../../model/cpu-budget.js';
import type { Load } from '../../model/load.js';
import { addressOf, CLIENT, CLIENT_NODE, type Node, type NodeUsage } from '../../model/node.js';
import { voterCountOf } from '../../model/node-roles.js';
import { type CgroupFolders, cgroupUsage, cgroupVersion } from '../../observe/cgroup.js';
import { nowNs, pollUntil } from '../../observe/clock.js';
import { diskLimitIn, diskOfNode, ifBlockDevice } from '../../observe/disk.js';
import { allowedCpus, isStopped, processUsage } from '../../observe/process.js';
import { hostCpuHogs } from './host-cpu-hogs.js';
import { clientConfigJson, nodeArguments } from './node-arguments.js';
import { makeGroup, removeGroup, removeGroups, setCpuBudget, whyNoGroups } from './process-cgroup.js';
import { startInTurn } from './start-in-turn.js';

/** A shell script that appends its errors to the file $0, enters the cgroups listed before `--`, and executes the command after `--`. */
const LAUNCH_SCRIPT =
  'exec 2>>"$0"; while [ "$1" != -- ]; do echo $$ >"$1" || exit 125; shift; done; shift; exec "$@"';
const REACTION_TIMEOUT_MS = 2000;

interface ProcessClusterOptions {
  campaign: string;
  program: string;
  nodes: readonly Node[];
  spec: ClusterSpec;
  /** The folder for the data of the cluster. It is created and removed together with the cluster. */
  folder: string;
  env: Record<string, string>;
}

interface NodeProcess {
  pid: number;
  folders: CgroupFolders | undefined;
  /** The exit code, or 128 + N after signal N, as in a shell. Null while the process is running. */
  exitCode: number | null;
  endedAtMs?: number;
  exit: Promise<number>;
}

/** Runs the nodes of a cluster as processes of this machine, on its loopback. */
export async function processCluster(options: ProcessClusterOptions): Promise<Cluster> {
  const { campaign, program, nodes, spec, folder, env } = options;
  const hasGroups = !whyNoGroups(campaign);
  // with `detached`, Ctrl-C reaches only this program. The shell ends when its input is closed
  const shell = await openShell('sh', [], { detached: true, env });
  const cgroups = new Cgroups(shell.runBuffered, cgroupVersion);
  const names = nodes.map(({ name }) => name);
  const budget = cpuQuotaOf(spec.nodeSettings);
  const hasDisks = Boolean(spec.volumeMB || spec.cutsPower);
  const disks = hasDisks
    ? await makeHostDisks(shell, campaign, names, spec.volumeMB ?? undefined)
    : undefined;
  const client: Node | null = spec.load ? CLIENT_NODE : null;
  const driver = client ?? nodes.find(({ name }) => name === spec.driver)!;
  const processes = new Map<string, NodeProcess>();
  const starts = new EventEmitter();
  const processOf = (node: Node) => processes.get(node.name)!;
  const groupOf = (node: Node) => processOf(node).folders!;
  const diskFor = (node: Pick<Node, 'name'>) => diskOfNode(disks?.volumes.get(node.name), folder);
  const logFileOf = (node: Node) => join(folder, `${node.name}.log`);
  const [unpinnedCpuList] = allowedCpus(process.pid); // such as `0-3`

  const clientConfig = join(folder, 'client.json');
  const clientOutput = join(folder, 'client-results');
  const dataFolderOf = (node: Node) => join(disks?.volumes.get(node.name)?.source ?? folder, node.name);
  const argumentsOf = (node: Node, nodesToJoin?: readonly Node[]) =>
    node === client
      ? ['load', '--config', clientConfig, '--out', clientOutput]
      : nodeArguments(node, nodes, spec, dataFolderOf(node), nodesToJoin);

  /** Set if the load runs in slices. */
  let clientPipes: Record<'stdin' | 'stdout', PassThrough> | undefined;

  const launch = (node: Node, nodesToJoin?: readonly Node[]) => {
    if (hasGroups) removeGroup(campaign, node.name); // in a new group, the counters of a restarted node begin at 0
    const group = hasGroups ? makeGroup(campaign, node.name) : undefined;
    if (group && budget && node !== client) setCpuBudget(group.folders, budget);
    const command = [program, ...argumentsOf(node, nodesToJoin)];
    const pipes = node === client ? clientPipes : undefined;
    const script = pipes ? LAUNCH_SCRIPT : `exec >>"$0"; ${LAUNCH_SCRIPT}`;
    const args = ['-c', script, logFileOf(node), ...(group?.procsFiles ?? []), '--', ...command];
    // create the log now, because it can be read before the process has opened it
    writeFileSync(logFileOf(node), '', { flag: 'a' });
    // with `detached`, Ctrl-C reaches only this program, which then stops the cluster
    const stream = pipes ? 'pipe' : 'ignore';
    const child = execa('sh', args, {
      detached: true,
      reject: false,
      buffer: false,
      stdio: [stream, stream, 'ignore'],
      env,
    });
    if (child.stdin) pipes?.stdin.pipe(child.stdin);
    if (pipes) child.stdout?.pipe(pipes.stdout);
    const exit = child.then(({ exitCode, signal }) => exitCode ?? 128 + constants.signals[signal!]);
    const state: NodeProcess = { pid: child.pid!, folders: group?.folders, exitCode: null, exit };
    exit.then((code) => {
      state.exitCode = code;
      state.endedAtMs = Date.now();
    });
    processes.set(node.name, state);
    starts.emit(node.name);
  };

  const down = async () => {
    for (const { pid, exitCode } of processes.values()) if (exitCode === null) process.kill(pid, 'SIGKILL');
    await Promise.all([...processes.values()].map(({ exit }) => exit));
    if (hasGroups) removeGroups(campaign);
    await rm(folder, { recursive: true, force: true });
    await shell.close();
    if (disks) await removeHostDisks(campaign);
  };

  mkdirSync(folder, { mode: 0o700 });
  await startInTurn(nodes.slice(0, voterCountOf(spec.nodeSettings)), async (node) => launch(node));
  const copyOutput = (to: string) => {
    const from = client ? clientOutput : join(dataFolderOf(driver), addressOf(driver), 'results');
    return cp(from, to, { recursive: true });
  };
  const addClient = (load: Load): DriverProcess => {
    mkdirSync(clientOutput, { recursive: true });
    writeFileSync(clientConfig, clientConfigJson(nodes, { ...spec, load }));
    const pipes = load.isSliced ? { stdin: new PassThrough(), stdout: new PassThrough() } : undefined;
    clientPipes = pipes;
    const exit = once(starts, CLIENT).then(() => processOf(driver).exit);
    return { node: driver, exit, copyOutput, ...(pipes && { attach: () => pipes }) };
  };

  const cluster: Cluster = {
    nodes,
    cpuBudget: spec.nodeSettings?.cpus,
    driver: spec.load ? addClient(spec.load) : { node: driver, exit: processOf(driver).exit, copyOutput },
    ...(client && {
      async withLoad(load) {
        processes.delete(CLIENT);
        await rm(clientOutput, { recursive: true });
        await rm(logFileOf(driver));
        return { ...cluster, driver: addClient(load) };
      },
    }),
    async state(node) {
      const { exitCode, folders, endedAtMs } = processes.get(node.name) ?? { exitCode: 0 };
      const oomKills = (folders && cgroupUsage(folders)?.oom_kills) ?? 0;
      return {
        running: exitCode === null,
        exitCode,
        killedForMemory: exitCode !== null && oomKills > 0,
        endedAtMs,
      };
    },
    async signal(node, signal) {
      const sentAtMs = Date.now();
      process.kill(processOf(node).pid, signal);
      if (signal === 'SIGKILL') await processOf(node).exit; // the caller may need its port and its files
      return sentAtMs;
    },
    async start(node) {
      // a node that joins later has no earlier process
      await processes.get(node.name)?.exit;
      launch(node);
    },
    // `restartWith` offers two changes: an empty data folder, or another release. This runtime has only one release, so the
    // requested change is always an empty data folder
    async restartWith(node) {
      await processes.get(node.name)?.exit;
      await rm(dataFolderOf(node), { recursive: true, force: true });
      const others = nodes.filter((one) => one !== node);
      launch(node, others);
    },
    async freeze(node, frozen) {
      const { pid } = processOf(node);
      process.kill(pid, frozen ? 'SIGSTOP' : 'SIGCONT');
      const hasReacted = () => isStopped(pid) === frozen;
      if (await pollUntil(hasReacted, { everyMs: 1, forMs: REACTION_TIMEOUT_MS })) return;
      throw new Error(`${node.name} did not ${frozen ? 'stop' : 'continue'} in time`);
    },
    isFrozen: async (node) => isStopped(processOf(node).pid),
    async pin(node, cpu) {
      const { pid } = processOf(node);
      const cpuList = cpu === null ? unpinnedCpuList! : String(cpu);
      const tryPin = async () => {
        await execa('taskset', ['-a', '-c', '-p', cpuList, String(pid)], { reject: false });
        const [list, ...others] = allowedCpus(pid);
        return list === cpuList && others.length === 0;
      };
      // taskset misses threads that start meanwhile, so taskset is repeated until all threads are bound
      if (await pollUntil(tryPin, { everyMs: 1, forMs: REACTION_TIMEOUT_MS })) return;
      throw new Error(`${node.name} could not be bound to CPU ${cpuList}`);
    },
    async limitCpu(node, cpus, periodMs) {
      if (await cgroups.limitCpu(groupOf(node), cpus, periodMs)) throw new LimitRemoved(node, 'CPU');
    },
    async limitMemory(node, bytes) {
      if (await cgroups.limitMemory(groupOf(node), bytes)) throw new LimitRemoved(node, 'memory');
    },
    limitDisk: (node, bytesPerS) => cgroups.limitDisk(groupOf(node), diskFor(node), bytesPerS),
    diskLimit: async (node) => diskLimitIn(groupOf(node)('blkio'), diskFor(node)),
    async networkShell(node) {
      throw new Error(`${node.name} has no network of its own`);
    },
    async traceShell(node) {
      // with `detached`, Ctrl-C reaches only this program. setpriv makes the shell exit when this program exits
      const tracer = await openShell('setpriv', ['--pdeathsig', 'TERM', 'sh'], { env, detached: true });
      return { ...tracer, folder, pid: async () => processOf(node).pid };
    },
    ...diskControls(disks),
    async usage() {
      return [...processes].flatMap(([node, { pid, folders, exitCode }]): NodeUsage[] => {
        if (exitCode !== null) return [];
        const time_ns = nowNs();
        const disk = ifBlockDevice(diskFor({ name: node }));
        const usage = folders ? cgroupUsage(folders, readIfThere, cgroupVersion, disk) : processUsage(pid);
        return usage ? [{ received_bytes: null, sent_bytes: null, ...usage, time_ns, node }] : [];
      });
    },
    startCpuHogs: (count, cpu) => hostCpuHogs(count, cpu, hasGroups ? campaign : null),
    log: (node) => readFile(logFileOf(node), 'utf8'),
    down,
  };
  return cluster;
}
