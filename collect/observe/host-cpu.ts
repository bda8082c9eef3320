import { readFileSync } from 'node:fs';

export const TICK_NS = 10_000_000; // /proc counts CPU time in ticks, 100 per second on all machines

/** Returns the CPU time of the host since it booted, in ns. `usedNs` includes the time that other virtual machines took (steal). */
export function hostCpu(stat = readFileSync('/proc/stat', 'utf8')): { usedNs: number; totalNs: number } {
  // user, nice, system, idle, iowait, irq, softirq, steal. The two guest columns are left out, because user and nice include them
  const ticks = stat.split('\n', 1)[0]!.split(/\s+/).slice(1, 9).map(Number);
  const total = ticks.reduce((sum, one) => sum + one, 0);
  return { usedNs: (total - ticks[3]! - ticks[4]!) * TICK_NS, totalNs: total * TICK_NS };
}

export function ownCpuNs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) * 1000;
}

type HostCpu = ReturnType<typeof hostCpu>;

/**
 * Returns the share of the host's CPU time that other programs used between two readings; null if no time has passed. `runCpuNs` is the
 * CPU time of the run's own processes. Rounding can make the share slightly negative. It is not clamped to 0, as that would bias the mean.
 */
export function otherCpuShare(before: HostCpu, after: HostCpu, runCpuNs: number): number | null {
  const totalNs = after.totalNs - before.totalNs;
  if (totalNs <= 0) return null;
  return (after.usedNs - before.usedNs - runCpuNs) / totalNs;
}
