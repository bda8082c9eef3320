import { existsSync, readFileSync } from 'node:fs';
import { cp, mkdir, readdir, rm } from 'node:fs/promises';
import { join, toNamespacedPath } from 'node:path';
import { checksum } from '../common/checksum.js';
import { UserError } from '../common/errors.js';
import { temporaryBeside } from '../common/files.js';
import { move } from '../common/move.js';
import { relativeWithSlashes } from '../common/paths.js';
import { say } from '../common/say.js';
import { writeWithLock } from '../common/write-with-lock.js';
import { backupOf, backupsOf, realFolder, restoreBackup } from './backup.js';
import { README_FILE, readDataPackage } from './datapackage.js';
import { PACKAGE_FILE, TIDY_FILES } from './files.js';
import { isDataset } from './places.js';
import { hasStudyFile } from './study-files.js';

/** Creates or replaces the dataset `target`. `fill` writes the files into a temporary folder, so an error leaves `target` unchanged. */
export async function createDataset<T>(target: string, fill: (folder: string) => Promise<T>): Promise<T> {
  const path = realFolder(target);
  return writeWithLock(path, async (folder) => {
    await restoreOrRemoveBackup(path); // an earlier process may have been killed while it replaced the dataset, and left a backup
    await requireReplaceable(path);
    await mkdir(folder);
    const result = await fill(folder);
    if (existsSync(path)) await move(path, backupOf(path));
    await move(folder, path).finally(() => restoreOrRemoveBackup(path));
    return result;
  });
}

/** Returns the files of the dataset `target` that are not the user's own. */
export async function generatedFiles(target: string): Promise<Set<string>> {
  const old = isDataset(target) ? await readDataPackage(target) : undefined;
  const tables = old?.resources.map(({ path }) => path) ?? [];
  const generated = new Set<string>([PACKAGE_FILE, 'SHA256SUMS', ...tables]);
  // a packed dataset also has generated documents, listed in SHA256SUMS. They describe the old data, so only README.md and its files are kept
  const checksumsPath = join(target, 'SHA256SUMS');
  const checksums = existsSync(checksumsPath) ? readFileSync(checksumsPath, 'utf8') : '';
  for (const [, name] of checksums.matchAll(/^[0-9a-f]{64} {2}(.+)$/gm)) generated.add(name!);
  for (const name of [README_FILE, ...(old?.attachments ?? [])]) generated.delete(name);
  // a study file that was edited has become the user's own
  for (const study of old?.studies ?? []) if (hasStudyFile(target, study)) generated.add(study.path);
  return generated;
}

/** Copies the user's own files, such as a README.md with notes, from the dataset `target` into the `folder` that will replace it. */
export async function copyUserFiles(target: string, folder: string): Promise<void> {
  if (!existsSync(target)) return;
  const generated = await generatedFiles(target);
  for (const file of TIDY_FILES)
    if (await isUsersOwn(file, target)) await keepUnderOtherName(file, target, folder);
  // the trailing slash makes `cp` follow `target` if it is a symbolic link
  await cp(`${target}/`, folder, {
    recursive: true,
    force: false,
    verbatimSymlinks: true,
    // on Windows, some versions of Node give the filter a path that begins with \\?\
    filter: (path) => !generated.has(relativeWithSlashes(toNamespacedPath(target), toNamespacedPath(path))),
  });
}

/** Whether the user wrote or edited a file that has the name of a table. */
async function isUsersOwn(file: string, target: string): Promise<boolean> {
  if (!existsSync(join(target, file))) return false;
  const old = await readDataPackage(target).catch(() => undefined);
  const { sha256 } = await checksum(join(target, file));
  return !old?.resources.some(({ hash }) => hash === `sha256:${sha256}`);
}

async function keepUnderOtherName(file: string, target: string, folder: string): Promise<void> {
  let name = file;
  while (existsSync(join(target, name))) name = name.replace(/\.\w+$/, '-yours$&');
  await cp(join(target, file), join(folder, name));
  say(`note: ${file} is written anew, so your version of it is now ${name}`);
}

export async function requireReplaceable(path: string): Promise<void> {
  if (!existsSync(path)) return;
  const entries = await readdir(path).catch(() => undefined);
  if (entries === undefined)
    throw new UserError(`${path} is not a folder: expected a folder for the dataset`);
  if (entries.length > 0 && !entries.includes(PACKAGE_FILE))
    throw new UserError(`${path} holds files but no dataset: choose another folder, or empty this one`);
}

/** Restores the old dataset from its backup if `path` is missing. If the new dataset is in place, removes the backup. */
async function restoreOrRemoveBackup(path: string): Promise<void> {
  restoreBackup(path);
  if (!existsSync(join(path, PACKAGE_FILE))) return;
  for (const backup of backupsOf(path)) {
    // a kill during the removal must not leave half a dataset under the name of a backup
    const discarded = temporaryBeside(path);
    await move(backup, discarded);
    await rm(discarded, { recursive: true, force: true });
  }
}
