import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { readText } from '../common/read-text.js';
import { readDataPackage } from './datapackage.js';
import { PACKAGE_FILE } from './files.js';

/** Returns why a file cannot be read, or undefined if it is present. After `git clone`, large files may still have to be fetched. */
export function whyAbsent(path: string): string | undefined {
  if (!existsSync(path))
    return `is missing, but ${PACKAGE_FILE} lists it: fetch the file from the source of the dataset, for example with "git annex get" or "dvc pull"`;
  const { size } = statSync(path);
  const isPointer =
    size < 1000 && readFileSync(path, 'latin1').startsWith('version https://git-lfs.github.com/');
  return isPointer
    ? 'is a pointer of Git LFS, not the file itself: "git lfs pull" fetches the file'
    : undefined;
}

/** Returns why a file of a dataset still has to be fetched. Returns undefined if the file is present, or is not part of the dataset. */
export async function whyAbsentFrom(folder: string, file: string): Promise<string | undefined> {
  const reason = whyAbsent(join(folder, file));
  if (!reason || existsSync(join(folder, file))) return reason;
  if (!existsSync(join(folder, PACKAGE_FILE))) return undefined;
  // most missing files were never part of the dataset, which is quick to see
  if (!readText(join(folder, PACKAGE_FILE)).includes(basename(file))) return undefined;
  const { resources } = await readDataPackage(folder);
  return resources.some(({ path }) => path === file) ? reason : undefined;
}
