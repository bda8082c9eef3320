import type { Engine } from '../docker/api.js';
import type { NetworkShell } from '../model/cluster.js';
import type { Dial, NodeUsage } from '../model/node.js';
import type { CgroupFolders, ReadFile } from '../observe/cgroup.js';
import type { HostClock } from '../observe/host-clock.js';
import type { HostCpu } from '../observe/host-cpu.js';
import type { Cgroups } from './cgroups.js';

export interface EngineInfo {
  readonly Name: string;
  readonly NCPU: number;
  readonly MemTotal: number;
  readonly DockerRootDir: string;
  readonly CgroupVersion: string;
  readonly KernelVersion: string;
  readonly OperatingSystem: string;
  readonly Architecture: string;
  readonly ServerVersion: string;
}

/**
 * A machine that runs containers, as one cluster uses it. Local Linux is read directly (`this-machine.ts`). A host, or Docker's virtual
 * machine, is read through an agent (`remote-machine.ts`).
 */
export interface Machine {
  readonly engine: Engine;
  readonly info: EngineInfo;
  /** Returns what `parse` makes of the machine's files in /proc and /sys. `parse` may be called more than once. */
  read<T>(parse: (read: ReadFile) => T): Promise<T>;
  groupOf(pid: number): Promise<CgroupFolders | undefined>;
  /**
   * Reads a node's resource usage, with the time on this program's clock; undefined if the node has ended.
   * @param disk the device number of its own disk. Default: that of the containers
   */
  usage(node: string, pid: number, group: CgroupFolders, disk?: string): Promise<NodeUsage | undefined>;
  /** Returns the device number of the disk on which containers store their files. */
  containerDisk(): Promise<string>;
  /** Runs a script in a subshell of the helper, and returns its output. */
  run(script: string): Promise<string>;
  readonly cgroups: Cgroups;
  networkShell(container: string): Promise<NetworkShell>;
  /** Missing if the collector runs on this machine. */
  readonly remote?: RemoteAccess;
}

export interface RemoteAccess {
  readonly clock: HostClock;
  readonly dial: Dial;
  /** Tells kernels apart. Several engines may share one. */
  readonly bootId: string;
  /** Leaves the agent and the kernel's disk threads out of `usedNs`. */
  hostCpu(): Promise<HostCpu>;
}

export const cgroupVersionOf = ({ CgroupVersion }: EngineInfo): 1 | 2 => (CgroupVersion === '2' ? 2 : 1);
