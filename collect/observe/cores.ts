import { availableParallelism } from 'node:os';
import { groupBy } from '../../src/common/group.js';
import { readIfThere } from '../../src/common/read-if-there.js';

/** Returns the CPUs that this process may use: one of each physical core first, and then their hyperthreads. */
export function cpusByCore(read: (path: string) => string | null | undefined = readIfThere): number[] {
  const [, allowed] = /^Cpus_allowed_list:\s+(\S+)$/m.exec(read('/proc/self/status') ?? '') ?? [];
  const cpus = parseCpuList(allowed ?? `0-${availableParallelism() - 1}`);
  const coreOf = (cpu: number) => read(`/sys/devices/system/cpu/cpu${cpu}/topology/thread_siblings_list`);
  // the allowed CPUs include those that are offline, which have no topology
  const online = cpus.filter(coreOf);
  if (online.length === 0) return cpus;
  const firstThreads = [...groupBy(online, coreOf).values()].flatMap((threads) => threads.slice(0, 1));
  return [...new Set([...firstThreads, ...online])];
}

/** Parses the kernel's notation, such as `0-3,8`. */
function parseCpuList(list: string): number[] {
  return list.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
}
