import { constants, copyFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';

/** Copies a file to the first free name of `FILE.bak`, `FILE.2.bak` and so on. */
export async function backUp(path: string): Promise<void> {
  for (let number = 1; ; number++) {
    const backup = number === 1 ? `${path}.bak` : `${path}.${number}.bak`;
    try {
      await copyFile(path, backup, constants.COPYFILE_EXCL);
      return say(`note: ${path} may be your own work, so it was backed up as ${basename(backup)}`);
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
