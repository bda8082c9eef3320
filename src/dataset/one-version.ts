// Keeps commands that share a dataset from mixing or losing each other's changes.

import { join } from 'node:path';
import { UserError } from '../common/errors.js';
import { readIfThere } from '../common/read-if-there.js';
import { lockForWriting } from '../common/write-with-lock.js';
import { realFolder } from './backup.js';
import { readDataPackage } from './datapackage.js';
import { PACKAGE_FILE } from './files.js';

/** Changes the files of a dataset under the lock of `createDataset`. @throws UserError if another process holds it */
export async function changeDataset<T>(folder: string, change: () => Promise<T>): Promise<T> {
  await readDataPackage(folder); // throws if the folder has no valid dataset
  const unlock = lockForWriting(realFolder(folder));
  return change().finally(unlock);
}

/**
 * Returns a function that throws if the dataset has changed since this call. A command that only reads a dataset takes no lock, because
 * it may not be allowed to write beside it.
 */
export function watchDataset(folder: string): () => void {
  const path = join(folder, PACKAGE_FILE);
  const description = readIfThere(path);
  return () => {
    if (readIfThere(path) !== description)
      throw new UserError(
        `${folder} was changed by another command meanwhile, so nothing was written: try again`,
      );
  };
}
