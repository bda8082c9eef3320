import { rename } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const WAITS_MS = [20, 50, 100, 200, 500, 1000, 2000];

/** Renames a file or folder. Windows refuses that while a file is open, and virus scanners open each new one, so there it tries again. */
export async function move(
  from: string,
  to: string,
  platform = process.platform,
  tryOnce = rename,
): Promise<void> {
  for (const waitMs of platform === 'win32' ? WAITS_MS : []) {
    try {
      return await tryOnce(from, to);
    } catch (error) {
      if (!['EPERM', 'EACCES', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      await sleep(waitMs);
    }
  }
  await tryOnce(from, to);
}
