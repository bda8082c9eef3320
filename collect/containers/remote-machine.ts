import type { Engine } from '../docker/api.js';
import { CAMPAIGN_LABEL } from '../docker/containers.js';
import { openNetworkShell, type Shell } from '../docker/network-shell.js';
import type { MachineFacts } from '../model/runtime.js';
import { type CgroupFolders, cgroupOf, cgroupUsage, networkUsage, type ReadFile } from '../observe/cgroup.js';
import { cpusByCore } from '../observe/cores.js';
import { diskOfOwnContainer, ifBlockDevice, whyNoDiskController } from '../observe/disk.js';
import { HostClock, measureOffset, preciseUnixNs } from '../observe/host-clock.js';
import { hostCpu } from '../observe/host-cpu.js';
import { Agent, agentCommand } from './agent/client.js';
import type { CleanUp } from './agent/protocol.js';
import { Cgroups } from './cgroups.js';
import { HELPER_OPTIONS, openHelperShell } from './helper.js';
import { cgroupVersionOf, type EngineInfo, type Machine } from './machine.js';

export interface ConnectOptions {
  /** For messages, such as `host a`. */
  readonly name: string;
  readonly campaign: string;
  /** Has Node.js and the network tools. */
  readonly image: string;
  /** Confines the clusters to so many CPUs, of different cores if possible. Default: all. */
  readonly cpuCount?: number | undefined;
  /** Linux capabilities for the agent and the helper. Default: those of any container. */
  readonly capabilities?: readonly string[];
  /** A shell script that starts the agent, whose command is `"$@"`. */
  readonly wrapper?: string;
  /** The engine's socket on its machine. With it, the agent removes the campaign's containers when the collector is gone. */
  readonly socket?: string;
}

/** A machine that shares no kernel or network with the collector. All clusters of a campaign use its one agent and one helper. */
export class RemoteMachine {
  /** Resolves when the machine is lost, or closed. */
  readonly ended: Promise<void>;
  hasEnded = false;

  constructor(
    readonly engine: Engine,
    readonly info: EngineInfo,
    readonly agent: Agent,
    readonly helper: Shell,
  ) {
    this.ended = Promise.race([agent.ended, helper.ended]).then(() => {
      this.hasEnded = true;
    });
  }

  static async connect(engine: Engine, options: ConnectOptions): Promise<RemoteMachine> {
    const { campaign, image, cpuCount, capabilities = [] } = options;
    const info = await engine.call<EngineInfo>('GET', '/info');
    const containerOptions = ['--network', 'host', '--log-driver', 'none'];
    for (const capability of capabilities) containerOptions.push('--cap-add', capability);
    const agent = await startAgent(engine, containerOptions, options);
    try {
      const cpus = await agent.read(cpusByCore);
      engine.cpus = cpuCount ? cpus.slice(0, cpuCount).join() : undefined;
      const label = `${CAMPAIGN_LABEL}=${campaign}_job-helper`;
      const helper = await openHelperShell(image, label, containerOptions, engine.cliOptions);
      return new RemoteMachine(engine, info, agent, helper);
    } catch (error) {
      await agent.close();
      throw error;
    }
  }

  /** Each cluster measures the clock anew, so that earlier runs do not affect its precision. */
  async forCluster(label: string, toolsImage: string): Promise<Machine> {
    const { engine, info, agent, helper } = this;
    const version = cgroupVersionOf(info);
    const usualDisk = await agent.read((read) => ifBlockDevice(diskOfOwnContainer(read), read));
    const clock = await this.measureClock();
    return {
      engine,
      info,
      read: (parse) => agent.read(parse),
      groupOf: (pid) => agent.read((read) => cgroupOf(pid, read, version)),
      async usage(node, pid, group, disk = usualDisk) {
        const { read, sentNs, remoteNs, receivedNs } = await agent.readFiles(usagePaths(pid, group, version));
        const usage = cgroupUsage(group, read, version, disk);
        if (!usage) return undefined;
        clock.add(sentNs, remoteNs, receivedNs);
        return { time_ns: clock.toLocalNs(remoteNs), node, ...usage, ...networkUsage(pid, read) };
      },
      containerDisk: () => agent.read(diskOfOwnContainer),
      run: helper.runBuffered,
      cgroups: new Cgroups(helper.runBuffered, version),
      networkShell: (container) => openNetworkShell(engine, container, toolsImage, label),
      remote: {
        clock,
        dial: agent.dial,
        bootId: await agent.read((read) => read('/proc/sys/kernel/random/boot_id') ?? info.Name),
        async hostCpu() {
          const { read, ownCpuNs = 0 } = await agent.requestReading(['/proc/stat'], true);
          const times = hostCpu(read('/proc/stat') ?? '');
          return { ...times, usedNs: times.usedNs - ownCpuNs };
        },
      },
    };
  }

  async measureClock(): Promise<HostClock> {
    const readRemoteNs = async () => (await this.agent.readFiles([])).remoteNs;
    const clock = new HostClock();
    clock.offsets.push(await measureOffset(readRemoteNs, preciseUnixNs));
    return clock;
  }

  facts(name: string, role: MachineFacts['role']): Promise<MachineFacts> {
    return this.agent.read((read) => ({
      name,
      role,
      cpuset: this.engine.cpus,
      ...parseFacts(this.info, read),
    }));
  }

  whyNoDiskLimit(): Promise<string | undefined> {
    return this.agent.read((read) => {
      const hasDevice = read(`/sys/dev/block/${diskOfOwnContainer(read)}/dev`) !== undefined;
      if (!hasDevice) return `the file system of ${this.info.DockerRootDir} has no disk device of its own`;
      return whyNoDiskController(read, cgroupVersionOf(this.info));
    });
  }

  async close(): Promise<void> {
    await this.helper.close();
    await this.agent.close();
  }
}

async function startAgent(
  engine: Engine,
  containerOptions: readonly string[],
  { name, campaign, image, wrapper = '"$@"', socket }: ConnectOptions,
): Promise<Agent> {
  // as a job of its campaign, it is found among the leftovers
  const ownLabel = `${campaign}_job-agent`;
  const args = [
    'run',
    '--rm',
    '-i',
    '--label',
    `${CAMPAIGN_LABEL}=${ownLabel}`,
    ...HELPER_OPTIONS,
    ...containerOptions,
  ];
  if (socket) {
    const cleanUp: CleanUp = { socket: '/docker.sock', labelName: CAMPAIGN_LABEL, campaign, ownLabel };
    args.push('-v', `${socket}:${cleanUp.socket}`, '-e', `CLEAN_UP=${JSON.stringify(cleanUp)}`);
  }
  const command = ['sh', '-c', wrapper, 'agent', ...(await agentCommand())];
  return new Agent(name, 'docker', [...engine.cliOptions, ...args, image, ...command]);
}

function parseFacts(info: EngineInfo, read: ReadFile): Pick<MachineFacts, 'columns' | 'freeMemoryBytes'> {
  const memoryBytes = (field: string) => {
    const kibibytes = new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(read('/proc/meminfo') ?? '')?.[1];
    return kibibytes === undefined ? null : 1024 * Number(kibibytes);
  };
  return {
    columns: {
      host: info.Name,
      cgroup_version: cgroupVersionOf(info),
      kernel: info.KernelVersion,
      host_cpus: info.NCPU,
      // Linux on Arm names no model
      host_cpu_model: /^model name\s*: (.*)/m.exec(read('/proc/cpuinfo') ?? '')?.[1]?.trim() ?? null,
      host_memory_bytes: info.MemTotal,
      host_swap_bytes: memoryBytes('SwapTotal'),
    },
    freeMemoryBytes: memoryBytes('MemAvailable') ?? info.MemTotal,
  };
}

/** Finds the files of a sample by taking one with a reader that only records each path. */
function usagePaths(pid: number, group: CgroupFolders, version: 1 | 2): string[] {
  const paths = new Set<string>();
  const record = (path: string) => {
    paths.add(path);
    return '0';
  };
  cgroupUsage(group, record, version);
  networkUsage(pid, record);
  return [...paths];
}
