import { cpus, hostname, release, totalmem } from 'node:os';
import { readIfThere } from '../../src/common/read-if-there.js';
import type { Row } from '../../src/dataset/schema.js';
import { cgroupVersion } from '../observe/cgroup.js';

export function hostFacts() {
  const swapKb = /^SwapTotal:\s+(\d+) kB$/m.exec(readIfThere('/proc/meminfo') ?? '')?.[1];
  return {
    host: hostname(),
    cgroup_version: process.platform === 'linux' ? cgroupVersion : null,
    kernel: release(),
    host_cpus: cpus().length,
    host_cpu_model: cpus()[0]?.model.trim() ?? null,
    host_memory_bytes: totalmem(),
    host_swap_bytes: swapKb === undefined ? null : Number(swapKb) * 1024,
  } satisfies Partial<Row<'runs'>>;
}
