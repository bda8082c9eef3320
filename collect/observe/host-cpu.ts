import { readFileSync } from 'node:fs';
import { diskThreadClock } from './disk-threads.js';

export const TICK_NS = 10_000_000; // /proc counts CPU time in ticks, 100 per second on all machines

export interface HostCpu {
  /** Includes `stealNs`. */
  usedNs: number;
  totalNs: number;
  /** The time in which the hypervisor ran something else. */
  stealNs?: number;
  ioWaitNs?: number;
}

/** Returns the CPU time of the host since it booted. */
export function hostCpu(stat = readFileSync('/proc/stat', 'utf8')): HostCpu {
  // user, nice, system, idle, iowait, irq, softirq, steal. The two guest columns are left out, because user and nice include them
  const timesNs = stat
    .split(/\s+/, 9)
    .slice(1)
    .map((ticks) => Number(ticks) * TICK_NS);
  const [, , , idleNs = 0, ioWaitNs = 0, , , stealNs = 0] = timesNs;
  const totalNs = timesNs.reduce((sum, ns) => sum + ns, 0);
  return { usedNs: totalNs - idleNs - ioWaitNs, totalNs, stealNs, ioWaitNs };
}

const diskThreadTicks = diskThreadClock();

/** The CPU time that a run causes outside its containers: that of this process, and of the kernel's disk threads. */
export function ownCpuNs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) * 1000 + diskThreadTicks() * TICK_NS;
}

/**
 * Returns the share of the host's CPU time that other programs used between two readings; null if no time has passed. `runCpuNs` is the
 * CPU time of the run's own processes. Rounding can make the share slightly negative. It is not clamped to 0, as that would bias the mean.
 */
export function otherCpuFractionBetween(before: HostCpu, after: HostCpu, runCpuNs: number): number | null {
  const totalNs = after.totalNs - before.totalNs;
  if (totalNs <= 0) return null;
  // a hypervisor serves the run's own disk writes in stolen time, while the run waits for them
  const growthOf = (counter: 'stealNs' | 'ioWaitNs') =>
    Math.max(0, (after[counter] ?? 0) - (before[counter] ?? 0));
  const ownDiskNs = Math.min(growthOf('stealNs'), growthOf('ioWaitNs'));
  return (after.usedNs - before.usedNs - runCpuNs - ownDiskNs) / totalNs;
}
