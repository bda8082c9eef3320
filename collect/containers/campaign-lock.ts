import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { isAlive, takeLock } from '../../src/common/lock.js';
import { readIfThere } from '../../src/common/read-if-there.js';

/** The lock is directly in the shared folder, because a subfolder would be writable only by the user who created it. */
const lockPath = (name: string, folder: string) => join(folder, `dqlite-reliability-${name}.lock`);

/** Whether the last campaign of this name ended without releasing its lock, and so without removing its cluster. */
export function wasKilled(name: string): boolean {
  const holder = readIfThere(lockPath(name, tmpdir()));
  return holder !== undefined && !isAlive(holder);
}

/** Prevents a second campaign of this name, which would use the same containers. Returns a function that releases the lock. */
export function lockCampaign(name: string, folder = tmpdir()): () => void {
  const path = lockPath(name, folder);
  const lockedError = (pid: number) =>
    new UserError(
      `a campaign named ${name} is already running on this host (process ${pid}): wait for it, or choose another --name`,
    );
  try {
    return takeLock(path, lockedError);
  } catch (error) {
    // EPERM means that a killed campaign of another user left the lock: in a folder such as /tmp, only a file's owner can remove it
    if (!existsSync(path) || (error as NodeJS.ErrnoException).code !== 'EPERM') throw error;
    throw new UserError(`another user’s campaign named ${name} left the lock ${path}: choose another --name`);
  }
}
