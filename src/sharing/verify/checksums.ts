import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { adaptCommands } from '../../common/adapt-commands.js';
import { checksum } from '../../common/checksum.js';
import { UserError } from '../../common/errors.js';
import { output } from '../../common/output.js';
import { whyAbsent } from '../../dataset/absent.js';
import { checksummedFiles, type DataPackage, readDataPackage } from '../../dataset/datapackage.js';
import { PACKAGE_FILE, TIDY_FILES } from '../../dataset/files.js';
import { RUN_TABLES } from '../../results/store/tables.js';
import type { Problem } from './problem.js';

/** `changesWarning` checks a file above this limit by its size alone, because hashing it would take longer than drawing all figures. */
const MAX_HASHED_BYTES = 100e6;

/** Returns a warning if files differ from the checksums in datapackage.json. Empty if none does, or if there is no dataset. */
export async function changesWarning(folder: string): Promise<string> {
  const changes = await describeChanges(folder, MAX_HASHED_BYTES).catch((error) => {
    if (!(error instanceof UserError)) throw error;
  });
  if (!changes) return '';
  return adaptCommands(
    `warning: ${folder} was changed or is incomplete, so its results may be wrong:\n${changes}\nFor details: npm run dataset -- verify ${folder}\n`,
  );
}

/** Call this before opening a dataset, because opening a changed dataset can fail. */
export async function printChangesWarning(folder: string): Promise<void> {
  output().stderr.write(await changesWarning(folder));
}

/** @throws UserError if a file was changed. A dataset made from it would get new checksums, which hide the change. */
export async function requireUnchanged(folder: string): Promise<void> {
  const changes = await describeChanges(folder);
  if (!changes) return;
  throw new UserError(
    `${folder} was changed or is incomplete, so nothing was written:\n${changes}\nMake the dataset again with ingest, or unpack it again. For details: npm run dataset -- verify ${folder}`,
  );
}

async function describeChanges(folder: string, maxHashedBytes?: number): Promise<string> {
  const path = resolve(folder);
  const problems = await checkChecksums(path, await readDataPackage(path), maxHashedBytes);
  const lines = problems.filter(affectsResults).map(({ file, problem }) => `  ${file} ${problem}`);
  return lines.join('\n');
}

/** The toolkit only writes the tidy tables, so `pack` and `upgrade` can replace one that was changed. */
export function affectsResults({ file }: Problem): boolean {
  return !TIDY_FILES.includes(file);
}

/** Compares the size and SHA-256 of a dataset's files with datapackage.json. Files above `maxHashedBytes` are compared by size alone. */
export async function checkChecksums(folder: string, dataPackage: DataPackage, maxHashedBytes = Infinity) {
  const problems: Problem[] = [];
  for (const { path: file, bytes, hash } of checksummedFiles(dataPackage)) {
    const path = join(folder, file);
    const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    const isUnchanged = async () => `sha256:${(await checksum(path)).sha256}` === hash;
    const problem = whyAbsent(path);
    if (problem) problems.push({ file, problem });
    else if (size !== bytes)
      problems.push({ file, problem: `has ${size} bytes, but ${PACKAGE_FILE} says ${bytes}` });
    else if (size <= maxHashedBytes && !(await isUnchanged()))
      problems.push({ file, problem: `was changed: its SHA-256 differs from the one in ${PACKAGE_FILE}` });
  }
  const names = new Set(dataPackage.resources.map(({ name }) => name));
  const unlisted = RUN_TABLES.filter(({ name, file }) => !names.has(name) && existsSync(join(folder, file)));
  return [...problems, ...unlisted.map(({ file }) => ({ file, problem: `is not in ${PACKAGE_FILE}` }))];
}
