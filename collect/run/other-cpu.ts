import { rethrowBugs } from '../../src/common/environment-error.js';
import type { Injection } from '../faults/parts/fault.js';
import type { Cluster } from '../model/cluster.js';
import { otherCpuFractionBetween } from '../observe/host-cpu.js';
import type { Sampler } from '../observe/sampler.js';
import type { Surroundings } from './surroundings.js';

/** Runs that are made side by side disturb each other if the host is busier than this. They then count as other programs. */
const MAX_BUSY_SHARE = 0.75;

/** Measures which share of the host's CPU other programs used during the workload. @param samplers of all runs that are made side by side */
export function measureOtherCpu(
  { hostCpu, ownCpuNs }: Surroundings,
  cluster: Cluster,
  sampler: Sampler,
  injections: readonly Injection[],
  samplers: ReadonlySet<Sampler> = new Set(),
) {
  const readCounters = async () => {
    const host = cluster.hostCpu ? await cluster.hostCpu() : hostCpu();
    // if `cluster.hostCpu` exists, the nodes run on other hosts, so the CPU time of this process does not count
    let runCpuNs = (cluster.hostCpu ? 0 : ownCpuNs()) + (await sampler.cpuNs());
    for (const injection of new Set(injections)) runCpuNs += (await injection.cpuNs?.()) ?? 0;
    const besideNs = [...samplers].reduce((sum, one) => sum + (one === sampler ? 0 : one.usedNs), 0);
    return { host, runCpuNs, besideNs };
  };
  const readings: ReturnType<typeof readCounters>[] = [];
  return {
    /** Reads the counters. Call this method at the start and at the end of the workload. */
    read() {
      const reading = readCounters();
      reading.catch(() => {}); // avoid an unhandled rejection: `shareOfOtherPrograms` awaits this promise later
      readings.push(reading);
    },
    async shareOfOtherPrograms(): Promise<number | null> {
      // a reading fails if the runtime does not answer. The share is then unknown
      const [from, to] = (await Promise.all(readings).catch((error) => void rethrowBugs(error))) ?? [];
      if (!from || !to) return null;
      const isBusy = (otherCpuFractionBetween(from.host, to.host, 0) ?? 0) > MAX_BUSY_SHARE;
      const besideNs = isBusy ? 0 : to.besideNs - from.besideNs;
      return otherCpuFractionBetween(from.host, to.host, to.runCpuNs - from.runCpuNs + besideNs);
    },
  };
}
