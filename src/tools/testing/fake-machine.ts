import type { Machine } from '../../../collect/observe/resources.js';

export function fakeMachine({ memoryBytes = 16e9, diskBytes = 100e9 } = {}): Machine {
  return { cpus: 2, freeMemoryBytes: () => memoryBytes, freeDiskBytes: async () => diskBytes };
}
