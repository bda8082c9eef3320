import { existsSync } from 'node:fs';
import { readIfThere } from '../../src/common/read-if-there.js';

export const cgroupVersion: 1 | 2 = existsSync('/sys/fs/cgroup/cgroup.controllers') ? 2 : 1;

/** Returns a cgroup's folder for a controller. In cgroup v1, each controller has its own folder. In v2, all controllers share one. */
export type CgroupFolders = (
  controller: 'cpu' | 'cpuacct' | 'cpuset' | 'memory' | 'blkio' | 'freezer',
) => string;

/** Reads a file in /proc or /sys; undefined if it does not exist. It is a parameter, so that tests and remote hosts can supply files. */
export type ReadFile = (path: string) => string | undefined;

/** Returns the cgroup of a container's process; undefined if the process has ended, or is exiting. */
export function cgroupOf(
  pid: number,
  read = readIfThere,
  version = cgroupVersion,
): CgroupFolders | undefined {
  const lines = read(`/proc/${pid}/cgroup`)?.trim().split('\n');
  if (!lines) return undefined;
  const paths = new Map<string, string>();
  for (const line of lines) {
    const [, controllers = '', path = ''] = /^\d+:([^:]*):(.*)$/.exec(line) ?? [];
    for (const controller of controllers.split(',')) paths.set(controller, path);
  }
  // cgroup v1 lists an exiting process in the root groups, which have the whole machine (proc_cgroup_show in the kernel)
  if (version === 1 && paths.get('freezer') === '/') return undefined;
  return version === 2
    ? () => `/sys/fs/cgroup${paths.get('') ?? ''}`
    : (controller) => `/sys/fs/cgroup/${controller}${paths.get(controller) ?? ''}`;
}

/**
 * Reads a cgroup's resource usage; undefined if the cgroup no longer exists. Values that the kernel does not report are null.
 * @param disk the device number of the disk that holds the node's data, if it is known
 */
export function cgroupUsage(
  folders: CgroupFolders,
  read = readIfThere,
  version = cgroupVersion,
  disk?: string,
) {
  return version === 2 ? usageV2(folders('cpu'), read, disk) : usageV1(folders, read, disk);
}

function usageV1(folders: CgroupFolders, read: ReadFile, disk: string | undefined) {
  const cpu = read(`${folders('cpuacct')}/cpuacct.usage`);
  if (cpu === undefined) return undefined;
  const memory = read(`${folders('memory')}/memory.stat`);
  const listing = read(`${folders('blkio')}/blkio.throttle.io_service_bytes`);
  const readBytes = bytesOnDisk(listing, /^(\S+) Read (\d+)/gm, disk);
  const writtenBytes = bytesOnDisk(listing, /^(\S+) Write (\d+)/gm, disk);
  // since Linux 6.10, cgroup v1 counts nothing on a disk until it has had a limit
  const isCounted = Boolean(readBytes || writtenBytes);
  return {
    cpu_ns: BigInt(cpu.trim()),
    cpu_throttled_ns: bigintField(read(`${folders('cpu')}/cpu.stat`), 'throttled_time'),
    memory_bytes: numberField(read(`${folders('memory')}/memory.usage_in_bytes`)),
    memory_limit_bytes: numberField(read(`${folders('memory')}/memory.limit_in_bytes`)),
    major_faults: numberField(memory, 'total_pgmajfault'),
    memory_limit_hits: numberField(read(`${folders('memory')}/memory.failcnt`)),
    oom_kills: numberField(read(`${folders('memory')}/memory.oom_control`), 'oom_kill'),
    read_bytes: isCounted ? readBytes : null,
    written_bytes: isCounted ? writtenBytes : null,
  };
}

function usageV2(folder: string, read: ReadFile, disk: string | undefined) {
  const cpu = read(`${folder}/cpu.stat`);
  if (cpu === undefined) return undefined;
  const io = read(`${folder}/io.stat`);
  const throttledUs = bigintField(cpu, 'throttled_usec');
  return {
    cpu_ns: (bigintField(cpu, 'usage_usec') ?? 0n) * 1000n,
    cpu_throttled_ns: throttledUs === null ? null : throttledUs * 1000n,
    memory_bytes: numberField(read(`${folder}/memory.current`)),
    memory_limit_bytes: numberField(read(`${folder}/memory.max`)),
    major_faults: numberField(read(`${folder}/memory.stat`), 'pgmajfault'),
    memory_limit_hits: numberField(read(`${folder}/memory.events`), 'max'),
    oom_kills: numberField(read(`${folder}/memory.events`), 'oom_kill'),
    read_bytes: bytesOnDisk(io, /^(\S+) .*\brbytes=(\d+)/gm, disk),
    written_bytes: bytesOnDisk(io, /^(\S+) .*\bwbytes=(\d+)/gm, disk),
  };
}

/**
 * On stacked disks, such as LVM, RAID or a loop device, the kernel lists the same bytes for each layer. So only one device
 * counts. Btrfs and ZFS do not name theirs, and then it is the busiest.
 * @param line captures a device number and its bytes
 */
function bytesOnDisk(listing: string | undefined, line: RegExp, disk: string | undefined): number | null {
  if (listing === undefined) return null;
  const matches = [...listing.matchAll(line)].filter(([, device]) => disk === undefined || device === disk);
  return Math.max(0, ...matches.map(([, , bytes]) => Number(bytes)));
}

/** Reads the bytes received and sent in a process's network namespace, excluding the loopback device. */
export function networkUsage(pid: number, read = readIfThere) {
  const listing = read(`/proc/${pid}/net/dev`);
  // after the name of a device, the first number is the bytes received, and the ninth the bytes sent
  return {
    received_bytes: sumMatches(listing, /^ *(?!lo:)\S+: +(\d+)/gm),
    sent_bytes: sumMatches(listing, /^ *(?!lo:)\S+:(?: +\d+){8} +(\d+)/gm),
  };
}

/** Returns the number after `name`, such as 12 in the line `usage_usec 12`. Without a name, the number must be the whole line. */
function bigintField(content: string | undefined, name = ''): bigint | null {
  const value = new RegExp(`^${name} ?(\\d+)$`, 'm').exec(content ?? '')?.[1];
  return value ? BigInt(value) : null;
}

/** Like {@link bigintField}, but returns a number. Returns null for "no limit", which is `max` in cgroup v2, and near 2^63 in v1. */
export function numberField(content: string | undefined, name?: string): number | null {
  const value = Number(bigintField(content, name) ?? Number.NaN);
  return Number.isSafeInteger(value) ? value : null;
}

function sumMatches(content: string | undefined, pattern: RegExp): number | null {
  if (content === undefined) return null;
  return [...content.matchAll(pattern)].reduce((total, [, value]) => total + Number(value), 0);
}
