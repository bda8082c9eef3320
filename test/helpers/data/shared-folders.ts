import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cleanup, temporaryFolder } from './made-up-runs.js';

/** An environment variable with a folder in which test processes share made-up datasets. */
const SHARED_FOLDER_ENV = 'DQLITE_RELIABILITY_MADE_UP';

/** Lets the processes that are started from now on share their made-up datasets. Returns a function that deletes the datasets. */
export async function shareDatasets(): Promise<() => Promise<void>> {
  const sharedRoot = await mkdtemp(join(tmpdir(), 'made-up-'));
  const earlierRoot = process.env[SHARED_FOLDER_ENV];
  process.env[SHARED_FOLDER_ENV] = sharedRoot;
  return async () => {
    if (earlierRoot) process.env[SHARED_FOLDER_ENV] = earlierRoot;
    else delete process.env[SHARED_FOLDER_ENV];
    await rm(sharedRoot, { recursive: true, force: true });
  };
}

/** Returns a folder with the files that `make` writes. Tests share the files, so no test may change them. */
export async function makeSharedFolder(
  context: Cleanup,
  name: string,
  make: (folder: string) => Promise<void>,
): Promise<string> {
  const sharedFolder = join(process.env[SHARED_FOLDER_ENV] ?? temporaryFolder(context), name);
  if (existsSync(sharedFolder)) return sharedFolder;
  const workFolder = await mkdtemp(`${sharedFolder}-`);
  try {
    await make(workFolder);
    await rename(workFolder, sharedFolder);
  } catch (error) {
    await rm(workFolder, { recursive: true, force: true });
    // the rename fails if another process was faster; then `sharedFolder` already has the same files
    if (!existsSync(sharedFolder)) throw error;
  }
  return sharedFolder;
}
