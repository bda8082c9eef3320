import type { Resources } from '../../../collect/observe/resources.js';

export function fakeMachine({ memoryBytes = 16e9, diskBytes = 100e9 } = {}): Resources {
  return { cpus: 2, freeMemoryBytes: () => memoryBytes, freeDiskBytes: async () => diskBytes };
}
