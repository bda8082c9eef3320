import { TICK_NS } from '../../collect/observe/host-cpu.js';
import { readIfThere } from '../../src/common/read-if-there.js';

/** What a test file took, with its imports and hooks. */
export interface FileCost {
  readonly wallS: number;
  /** On Linux, it includes the child processes that have ended. It never includes containers. */
  readonly cpuS: number;
}

declare module 'vitest' {
  interface TaskMeta {
    cost?: FileCost;
  }
}

/** Returns a function that returns the cost since this call. */
export function startMeasuring(): () => FileCost {
  const startMs = performance.now();
  const startCpuS = usedCpuS();
  return () => ({ wallS: (performance.now() - startMs) / 1000, cpuS: usedCpuS() - startCpuS });
}

function usedCpuS(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + childrenCpuS();
}

function childrenCpuS(): number {
  const stat = readIfThere('/proc/self/stat');
  if (stat === undefined) return 0;
  // cutime and cstime are fields 16 and 17. The second field is the program's name, which may have blanks
  const fromThirdField = stat.slice(stat.lastIndexOf(') ') + 2).split(' ');
  const ticks = Number(fromThirdField[13]) + Number(fromThirdField[14]);
  return (ticks * TICK_NS) / 1e9;
}
