import { existsSync, writeFileSync } from 'node:fs';
import { requireSystemError } from '../../src/common/environment-error.js';
import { type CgroupFolders, cgroupVersion } from '../observe/cgroup.js';

/** A CPU limit is a quota of CPU time per period. This period is the kernel's default. */
const PERIOD_US = 100_000;

export type Setting = readonly [path: string, value: string | number];

export function cpuSettings(folders: CgroupFolders, cpus: number | null, version = cgroupVersion): Setting[] {
  const quota = cpus === null ? null : Math.round(cpus * PERIOD_US);
  if (version === 2) return [[`${folders('cpu')}/cpu.max`, `${quota ?? 'max'} ${PERIOD_US}`]];
  return [
    [`${folders('cpu')}/cpu.cfs_period_us`, PERIOD_US],
    [`${folders('cpu')}/cpu.cfs_quota_us`, quota ?? -1],
  ];
}

export function freezeSettings(folders: CgroupFolders, frozen: boolean, version = cgroupVersion): Setting[] {
  return version === 2
    ? [[`${folders('freezer')}/cgroup.freeze`, frozen ? 1 : 0]]
    : [[`${folders('freezer')}/freezer.state`, frozen ? 'FROZEN' : 'THAWED']];
}

/** `cpus` is a list in the kernel's format, such as `0` or `0-3`. */
export function pinSettings(folders: CgroupFolders, cpus: string): Setting[] {
  return [[`${folders('cpuset')}/cpuset.cpus`, cpus]];
}

export function writeSettings(settings: readonly Setting[]): void {
  for (const [path, value] of settings) writeFileSync(path, String(value));
}

/** Limits the memory of a cgroup to `bytes`, and memory and swap together to five times as much. Null removes both limits. */
export function limitMemoryIn(folders: CgroupFolders, bytes: number | null): void {
  const folder = folders('memory');
  const limits: Setting[] =
    cgroupVersion === 2
      ? [
          [`${folder}/memory.max`, bytes ?? 'max'],
          [`${folder}/memory.swap.max`, bytes === null ? 'max' : bytes * 4],
        ]
      : [
          [`${folder}/memory.limit_in_bytes`, bytes ?? -1],
          [`${folder}/memory.memsw.limit_in_bytes`, bytes === null ? -1 : bytes * 5],
        ];
  // removal goes in reverse order, because in cgroup v1 the limit with swap must never be lower than the limit without.
  // A missing file for swap is skipped. A missing file for memory throws, because then the node has ended, and the caller must know
  for (const limit of bytes === null ? limits.toReversed() : limits)
    if (limit === limits[0] || existsSync(limit[0])) applyMemoryLimit(limit);
}

/** Sets a memory limit. If the kernel refuses the limit, tries again. Each try makes the kernel free some more memory. */
function applyMemoryLimit(limit: Setting, triesLeft = 10): void {
  try {
    writeSettings([limit]);
  } catch (cause) {
    if (requireSystemError(cause).code !== 'EBUSY') throw cause;
    if (triesLeft === 1)
      throw new Error(
        `the kernel refused a memory limit of ${limit[1]} bytes, because the node uses more, and there is too little swap. To add some: npm run setup -- --swap 2048`,
        { cause },
      );
    applyMemoryLimit(limit, triesLeft - 1);
  }
}

/** The limits on CPU and memory in the format of Docker's API; null removes a limit. */
export const engineLimits = {
  pin: (cpu: number | null, { NCPU }: { NCPU: number }) => ({
    CpusetCpus: cpu === null ? `0-${NCPU - 1}` : String(cpu),
  }),
  cpu: (cpus: number | null) => ({
    CpuPeriod: PERIOD_US,
    CpuQuota: cpus === null ? -1 : Math.round(cpus * PERIOD_US),
  }),
  memory: (bytes: number | null, { MemTotal }: { MemTotal: number }) => ({
    Memory: bytes ?? MemTotal, // the engine cannot remove a memory limit, so raise it to all of the machine's memory
    MemorySwap: bytes === null ? MemTotal * 2 : bytes * 5,
  }),
};
