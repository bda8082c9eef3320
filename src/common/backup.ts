import { constants, copyFile, rm } from 'node:fs/promises';
import { basename } from 'node:path';
import { UserError } from './errors.js';
import { say } from './say.js';

/** Keeps a copy of a file that may be the user's, and says so. */
export async function backUp(path: string): Promise<void> {
  const backup = await copyToBackup(path);
  say(`note: ${path} may be your own work, so it was backed up as ${basename(backup)}`);
}

export async function moveToBackup(path: string): Promise<void> {
  await copyToBackup(path);
  await rm(path);
}

/** Copies a file to the first free name of `FILE.bak`, `FILE.2.bak` and so on, and returns that name. */
async function copyToBackup(path: string): Promise<string> {
  for (let number = 1; ; number++) {
    const backup = number === 1 ? `${path}.bak` : `${path}.${number}.bak`;
    try {
      await copyFile(path, backup, constants.COPYFILE_EXCL);
      return backup;
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      if (code === 'EEXIST') continue;
      throw new UserError(
        `${path} was not replaced, because it cannot be backed up as ${backup} (${code})\nMove the file, or choose another folder for the output`,
        { cause },
      );
    }
  }
}
