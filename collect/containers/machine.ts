import type { Engine } from '../docker/api.js';
import type { NetworkShell } from '../model/cluster.js';
import type { NodeUsage } from '../model/node.js';
import type { CgroupFolders } from '../observe/cgroup.js';
import type { Cgroups } from './cgroups.js';

export interface EngineInfo {
  readonly NCPU: number;
  readonly MemTotal: number;
  readonly DockerRootDir: string;
  readonly CgroupVersion: string;
}

/** A machine with a Docker engine, and a helper container. */
export interface Machine {
  readonly engine: Engine;
  readonly info: EngineInfo;
  groupOf(pid: number): Promise<CgroupFolders | undefined>;
  /** Reads a node's resource usage, with the time on this program's clock; undefined if the node has ended. */
  usage(node: string, pid: number, group: CgroupFolders): Promise<NodeUsage | undefined>;
  /** Runs a script in a subshell of the helper, and returns its output. */
  run(script: string): Promise<string>;
  readonly cgroups: Cgroups;
  networkShell(container: string): Promise<NetworkShell>;
  /** Converts a Unix time in ms to this program's clock. Only a remote host has this method. */
  toLocalMs?(remoteMs: number): number;
  /** Converts the times in an output file of the driver to this program's clock. Only a remote host has this method. */
  convertTimes?(path: string): Promise<void>;
  /** Discards all but the newest measurement of the host's clock offset, so that earlier runs do not affect a run's clock precision. */
  forgetOldClockOffsets?(): void;
}
