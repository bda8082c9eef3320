import { existsSync, statSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { checksum } from '../common/checksum.js';
import { UserError } from '../common/errors.js';
import { decodeText } from '../common/read-text.js';
import { say } from '../common/say.js';
import { ARCHIVE_EXTENSION } from '../dataset/archives.js';
import { restoreIfHidden } from '../dataset/backup.js';
import { createDataset } from '../dataset/create.js';
import {
  checksummedFiles,
  type DataPackage,
  parseDataPackage,
  README_FILE,
  updateDataPackage,
} from '../dataset/datapackage.js';
import { DOCUMENTS, PACKAGE_FILE, PAGE_FILE } from '../dataset/files.js';
import { type ArchiveEntry, entriesOf } from './archive-entries.js';
import { describeProblems } from './verify/problem.js';
import { verify } from './verify/verify.js';

/** Arbitrary limits that keep a bad archive from filling the disk or the memory. `--max-bytes` overrides `MAX_TOTAL_BYTES`. */
const MAX_TOTAL_BYTES = 20e9;
const MAX_NON_TABLE_BYTES = 10e6;

/** Unpacks a dataset from the archive that `pack` made, or from a .zip of its folder. @throws UserError if the archive is incomplete or changed, or if `target` exists */
export async function unpack(file: string, target: string, maxBytes = MAX_TOTAL_BYTES): Promise<DataPackage> {
  if (!existsSync(file)) throw new UserError(`no such file: ${file}`);
  if (statSync(file).isDirectory())
    throw new UserError(`${file} is a folder. To check it, type: npm run dataset -- verify ${file}`);
  restoreIfHidden(target);
  if (existsSync(target))
    throw new UserError(`${target} exists already, so nothing was unpacked. Choose a new folder with --out`);
  const { root, description } = await findDescription(file, maxBytes);
  const statedBytes = description.resources.reduce((sum, { bytes }) => sum + bytes, 0);
  requireWithin(maxBytes, statedBytes, `${file}: what ${PACKAGE_FILE} lists`);
  return createDataset(target, async (folder) => {
    const names = new Set<string>();
    for await (const entry of filesOf(file, maxBytes)) {
      const name = checkedName(file, entry, root, description);
      if (names.has(name)) throw new UserError(`${placeOf(file, entry)} comes twice`);
      names.add(name);
      await mkdir(dirname(join(folder, name)), { recursive: true });
      await writeFile(join(folder, name), entry.content());
    }
    await checkDocuments(file, folder, description);
    if (names.has('SHA256SUMS')) await unlistOmittedStudies(folder, description, names);
    const problems = await verify(folder);
    if (problems.length > 0) throw new UserError(`${file}: ${describeProblems(problems)}`);
    return description;
  });
}

/** An earlier release's `pack` copies the list of study files, but only those files that the README names. */
async function unlistOmittedStudies(
  folder: string,
  { studies = [] }: DataPackage,
  unpacked: ReadonlySet<string>,
) {
  const omitted = studies.filter(({ path }) => !unpacked.has(path));
  if (omitted.length === 0) return;
  for (const { path } of omitted) say(`note: the package was made without ${path}: ask the sender for it`);
  await updateDataPackage(folder, { studies: studies.filter(({ path }) => unpacked.has(path)) });
}

/** Files that operating systems add to folders and archives. */
const SYSTEM_FILES = /(^|\/)(__MACOSX\/|(\._[^/]*|\.DS_Store|desktop\.ini|Thumbs\.db)$)/i;

/** The paths that the files of a dataset can have, relative to its folder. */
const VALID_NAME = /^(results\/)?\w[\w.-]*$/;

const placeOf = (file: string, { path }: ArchiveEntry) => `${file}: ${JSON.stringify(path)}`;

/** Returns the name of an entry in the dataset. @throws UserError unless it is a file that `description` allows, with that size */
function checkedName(file: string, entry: ArchiveEntry, root: string, description: DataPackage): string {
  const { path, type, size } = entry;
  const name = path.slice(root.length);
  const isOutside = !path.startsWith(root) || isAbsolute(path) || path.split('/').includes('..');
  const isAttached = description.attachments?.includes(name);
  if (isOutside || !(isAttached || VALID_NAME.test(name)))
    throw new UserError(
      `${placeOf(file, entry)}: expected all files in one folder, with names such as runs.csv`,
    );
  if (type !== 'file') throw new UserError(`${placeOf(file, entry)} is a ${type}: expected only files`);
  const refusal = (problem: string) =>
    new UserError(`${file}: ${problem}. Nothing was unpacked: get the original archive`);
  const resource = checksummedFiles(description).find((listed) => listed.path === name);
  if (resource && size > resource.bytes)
    throw refusal(`${name}: has ${size} bytes, but ${PACKAGE_FILE} says ${resource.bytes}`);
  // the page grows with the dataset, so only the limit of the whole archive holds for it
  if (resource || isAttached || name === PAGE_FILE) return name;
  if (![PACKAGE_FILE, ...DOCUMENTS].includes(name))
    throw refusal(`${PACKAGE_FILE} does not list the file "${name}"`);
  requireSmall(file, entry);
  return name;
}

/** Reads datapackage.json, wherever it is in the archive. `root` is its folder, which people who repack a dataset may rename. */
async function findDescription(file: string, maxBytes: number) {
  let innerArchive: string | undefined;
  for await (const entry of filesOf(file, maxBytes)) {
    if (ARCHIVE_EXTENSION.test(entry.path)) innerArchive = entry.path;
    if (basename(entry.path) !== PACKAGE_FILE) continue;
    requireSmall(file, entry);
    const place = `${file}: ${PACKAGE_FILE}`;
    const description = parseDataPackage(decodeText(await buffer(entry.content()), place), place);
    return { root: entry.path.slice(0, -PACKAGE_FILE.length), description };
  }
  const hint = innerArchive
    ? `\nIt holds another archive, ${JSON.stringify(innerArchive)}: take that out with unzip or tar, and unpack it`
    : '';
  throw new UserError(`${file} is not a packed dataset: it has no ${PACKAGE_FILE}${hint}`);
}

/** Leaves out folders and `SYSTEM_FILES`. Their sizes count too, because a tar file must be read to get past them. */
async function* filesOf(file: string, maxBytes: number): AsyncGenerator<ArchiveEntry> {
  let totalBytes = 0;
  for await (const entry of entriesOf(file)) {
    totalBytes += entry.size;
    requireWithin(maxBytes, totalBytes, placeOf(file, entry));
    if (entry.type !== 'directory' && !SYSTEM_FILES.test(entry.path)) yield entry;
  }
}

function requireWithin(maxBytes: number, totalBytes: number, cause: string): void {
  if (totalBytes <= maxBytes) return;
  throw new UserError(
    `${cause} makes the archive too large: ${totalBytes} bytes, expected at most ${maxBytes}. --max-bytes allows more`,
  );
}

function requireSmall(file: string, entry: ArchiveEntry): void {
  if (entry.size <= MAX_NON_TABLE_BYTES) return;
  throw new UserError(
    `${placeOf(file, entry)} is too large: ${entry.size} bytes, expected at most ${MAX_NON_TABLE_BYTES}`,
  );
}

/** Checks the README and the other `DOCUMENTS` that `pack` adds to a dataset. Very old archives have none, and a folder that was never packed has at most a README. */
async function checkDocuments(
  file: string,
  folder: string,
  { attachments = [] }: DataPackage,
): Promise<void> {
  const expected = [...DOCUMENTS, ...attachments];
  const present = [...expected, PAGE_FILE].filter((name) => existsSync(join(folder, name)));
  if (present.every((name) => name === README_FILE)) return;
  const sums = present.includes('SHA256SUMS')
    ? (await readFile(join(folder, 'SHA256SUMS'), 'utf8')).split('\n')
    : [];
  const hadPage = sums.some((line) => line.endsWith(`  ${PAGE_FILE}`));
  const missing = [...expected, ...(hadPage ? [PAGE_FILE] : [])].find((name) => !present.includes(name));
  if (missing) throw new UserError(`${file} is incomplete: ${missing} is missing. Get the original archive`);
  for (const name of present) {
    const { sha256 } = await checksum(join(folder, name));
    if (name !== 'SHA256SUMS' && !sums.includes(`${sha256}  ${name}`))
      throw new UserError(`${file}: ${name} was changed: its SHA-256 differs from the one in SHA256SUMS`);
  }
}
