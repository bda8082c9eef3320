import type { CpuHogs } from '../../model/cluster.js';
import type { Injection } from './fault.js';

const MIN_CPU_S = 0.1;

/** Takes CPU hogs that were started in advance and paused, and resumes them during the fault. The evidence is each hog's CPU time. */
export function cpuHogInjection(hogs: CpuHogs) {
  let referenceNs: readonly number[] = [];
  const usedSeconds = async () => (await hogs.cpuNs()).map((ns, i) => (ns - (referenceNs[i] ?? 0)) / 1e9);
  return {
    async inject() {
      referenceNs = await hogs.cpuNs();
      await hogs.run();
    },
    async measure() {
      return (await usedSeconds()).map((during, i) => ({
        // "burner" is the name of a CPU hog in datasets
        metric: 'burner_cpu_time' as const,
        node: `burner${i + 1}`,
        before: null,
        during,
        threshold: MIN_CPU_S,
      }));
    },
    async lift() {
      await hogs.pause();
      referenceNs = await hogs.cpuNs();
    },
    async hasEnded() {
      const used = await usedSeconds();
      referenceNs = await hogs.cpuNs();
      return used.every((value) => value === 0);
    },
    cleanUp: () => hogs.end(),
    cpuNs: async () => (await hogs.cpuNs()).reduce((sum, ns) => sum + ns, 0),
  } satisfies Injection;
}
