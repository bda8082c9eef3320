import type { Engine } from '../docker/api.js';
import type { EndingSignal, NetworkShell } from '../model/cluster.js';
import type { NodeUsage } from '../model/node.js';
import type { CgroupFolders } from '../observe/cgroup.js';

export interface EngineInfo {
  readonly NCPU: number;
  readonly MemTotal: number;
  readonly DockerRootDir: string;
  readonly CgroupVersion: string;
}

/**
 * A machine with a Docker engine. The methods that resolve to a boolean bypass the engine, because it is slow. False means that they could
 * not make the change, and that the caller must ask the engine.
 */
export interface Machine {
  readonly engine: Engine;
  readonly info: EngineInfo;
  groupOf(pid: number): Promise<CgroupFolders | undefined>;
  /** Reads a node's resource usage, with the time on this program's clock; undefined if the node has ended. */
  usage(node: string, pid: number, group: CgroupFolders): Promise<NodeUsage | undefined>;
  /** Sends a signal to a container's process. After SIGKILL, waits at most 1 s for the process to die. */
  signal(pid: number, container: string, signal: EndingSignal): Promise<boolean>;
  freeze(group: CgroupFolders, frozen: boolean): Promise<boolean>;
  /** `cpus` is a list in the kernel's format, such as `0` or `0-3`. */
  pin(group: CgroupFolders, cpus: string): Promise<boolean>;
  /** If `cpus` is null, the CPU limit is removed. */
  limitCpu(group: CgroupFolders, cpus: number | null): Promise<boolean>;
  /** If `bytes` is null, the memory limit is removed. */
  limitMemory(group: CgroupFolders, bytes: number | null): Promise<boolean>;
  networkShell(container: string): Promise<NetworkShell>;
  /** Converts the times in an output file of the driver to this program's clock. Only a remote host has this method. */
  convertTimes?(path: string): Promise<void>;
  /** Discards all but the newest measurement of the host's clock offset, so that earlier runs do not affect a run's clock precision. */
  forgetOldClockOffsets?(): void;
}
