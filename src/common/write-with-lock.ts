import { rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { UserError } from './errors.js';
import { temporariesBeside, temporaryBeside } from './files.js';
import { takeLock } from './lock.js';

/** Lets only one process at a time write `path`. `write` gets a temporary path, and must itself move the result to `path`. */
export async function writeWithLock<T>(path: string, write: (temporary: string) => Promise<T>): Promise<T> {
  const unlock = lockForWriting(path);
  const temporary = temporaryBeside(path);
  try {
    for (const stale of await temporariesBeside(path)) await rm(stale, { recursive: true, force: true });
    return await write(temporary);
  } finally {
    await rm(temporary, { recursive: true, force: true });
    unlock();
  }
}

/** Takes the lock of {@link writeWithLock}, and returns a function that releases it. */
export function lockForWriting(path: string): () => void {
  const busyError = (pid: number) =>
    new UserError(
      `${path} is being written by another process (${pid}): try again when that process has ended`,
    );
  return takeLock(join(dirname(path), `.${basename(path)}.lock`), busyError);
}
