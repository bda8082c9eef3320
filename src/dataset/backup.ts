import {
  existsSync,
  lstatSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmdirSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { say } from '../common/say.js';
import { lockForWriting } from '../common/write-with-lock.js';
import { PACKAGE_FILE } from './files.js';

/** Where a dataset is while a new one takes its place. After a kill it may be the only copy, so its name must not look temporary. */
export const backupOf = (path: string) => `${path}.keep-until-replaced`;

/** Returns the backups that killed processes left of the dataset at `path`. Earlier releases named them `NAME.old.….tmp`. */
export function backupsOf(path: string): string[] {
  let names: string[] = [];
  try {
    names = readdirSync(dirname(path));
  } catch {} // the parent is missing, is a file, or is not readable
  const isBackup = (name: string) =>
    name === backupOf(basename(path)) ||
    /^(.*)\.old\.\d+-[0-9a-f]{8}\.tmp$/.exec(name)?.[1] === basename(path);
  return names.filter(isBackup).map((name) => join(dirname(path), name));
}

/** Follows symbolic links, even one that leads nowhere because its dataset is in a backup. */
export function realFolder(folder: string, linksLeft = 40): string {
  const path = resolve(folder);
  if (existsSync(path)) return realpathSync(path);
  if (!existsSync(dirname(path)) || linksLeft === 0 || !isLink(path)) return path;
  return realFolder(resolve(realpathSync(dirname(path)), readlinkSync(path)), linksLeft - 1);
}

function isLink(path: string): boolean {
  try {
    return lstatSync(path).isSymbolicLink();
  } catch {
    return false;
  }
}

/** Puts a dataset back if a process was killed after it had moved the dataset aside, and before it moved the new one in. */
export function restoreIfHidden(folder: string): void {
  if (existsSync(join(folder, PACKAGE_FILE))) return;
  const path = realFolder(folder);
  const [backup] = backupsOf(path);
  if (!backup) return;
  try {
    const unlock = lockForWriting(path);
    try {
      restoreBackup(path);
    } finally {
      unlock();
    }
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    throw new UserError(
      `the dataset ${folder} is in ${backup}, because a command was killed while it replaced the dataset. It cannot be moved back (${(cause as NodeJS.ErrnoException).code}): rename that folder, or use it as it is`,
      { cause },
    );
  }
}

/** Like {@link restoreIfHidden}, for a caller that holds the lock of `path`. */
export function restoreBackup(path: string): void {
  const [backup] = backupsOf(path);
  if (!backup || (existsSync(path) && readdirSync(path).length > 0)) return;
  if (existsSync(path)) rmdirSync(path); // Windows does not rename onto an empty folder
  renameSync(backup, path);
  say(`note: a command did not finish replacing ${path}, so the dataset is back as it was before`);
}
