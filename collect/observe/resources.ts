import { statfs } from 'node:fs/promises';
import { availableParallelism, freemem } from 'node:os';

/** The resources that decide how much a campaign can run. */
export interface Resources {
  readonly cpus: number;
  freeMemoryBytes(): number;
  freeDiskBytes(folder: string): Promise<number>;
}

export const localResources: Resources = {
  cpus: availableParallelism(),
  freeMemoryBytes: freemem,
  async freeDiskBytes(folder) {
    const { bavail, bsize } = await statfs(folder);
    return bavail * bsize;
  },
};
