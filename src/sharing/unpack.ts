import { createReadStream, existsSync, statSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import tar from 'tar-stream';
import { checksum } from '../common/checksum.js';
import { UserError } from '../common/errors.js';
import { fileErrorMessage } from '../common/file-errors.js';
import { readText } from '../common/read-text.js';
import { createDataset } from '../dataset/create.js';
import { type DataPackage, parseDataPackage } from '../dataset/datapackage.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { DOCUMENTS } from './documents/documents.js';
import { describeProblems } from './verify/problem.js';
import { verify } from './verify/verify.js';

/** Arbitrary limits that keep a bad archive from filling the disk or the memory. `--max-bytes` overrides `MAX_TOTAL_BYTES`. */
const MAX_TOTAL_BYTES = 20e9;
const MAX_NON_TABLE_BYTES = 10e6;

/** Unpacks a dataset from the tar archive that `pack` made. @throws UserError if the archive is incomplete or changed, or if `target` exists */
export async function unpack(file: string, target: string, maxBytes = MAX_TOTAL_BYTES): Promise<DataPackage> {
  if (!existsSync(file)) throw new UserError(`no such file: ${file}`);
  if (statSync(file).isDirectory())
    throw new UserError(`${file} is a folder. To check it, type: npm run dataset -- verify ${file}`);
  if (existsSync(target))
    throw new UserError(`${target} exists already, so nothing was unpacked. Choose a new folder with --out`);
  return createDataset(target, async (folder) => {
    const names = await extract(file, folder, maxBytes);
    const description = parseDataPackage(readText(join(folder, PACKAGE_FILE)), `${file}: ${PACKAGE_FILE}`);
    const known: string[] = [PACKAGE_FILE, ...DOCUMENTS, ...description.resources.map(({ path }) => path)];
    const unknown = [...names].find((name) => !known.includes(name));
    if (unknown)
      throw new UserError(
        `${file}: ${PACKAGE_FILE} does not list the file "${unknown}". Nothing was unpacked: get the original archive`,
      );
    await checkDocuments(file, folder);
    const problems = await verify(folder);
    if (problems.length > 0) throw new UserError(`${file}: ${describeProblems(problems)}`);
    return description;
  });
}

/** Files that operating systems add to folders and archives. */
const SYSTEM_FILES = /(^|\/)(__MACOSX\/|(\._[^/]*|\.DS_Store|desktop\.ini|Thumbs\.db)$)/i;

/** The paths that the files of a dataset can have, relative to its folder. */
const VALID_NAME = /^(results\/)?\w[\w.-]*$/;

async function extract(file: string, folder: string, maxBytes: number): Promise<Set<string>> {
  const names = new Set<string>();
  const root = await datasetFolderIn(file);
  let totalBytes = 0;
  for await (const entry of entriesOf(file)) {
    const { name: path, type, size = 0 } = entry.header;
    const where = `${file}: ${JSON.stringify(path)}`;
    const name = path.slice(root.length);
    const isOutside = !path.startsWith(root) || isAbsolute(path) || path.split('/').includes('..');
    if (isOutside || !VALID_NAME.test(name))
      throw new UserError(`${where}: expected all files in one folder, with names such as runs.csv`);
    if (type !== 'file') throw new UserError(`${where} is a ${type}: expected only files`);
    if (names.has(name)) throw new UserError(`${where} comes twice`);
    totalBytes += size;
    if (!/\.(csv|parquet)$/.test(name) && size > MAX_NON_TABLE_BYTES)
      throw new UserError(`${where} is too large: ${size} bytes, expected at most ${MAX_NON_TABLE_BYTES}`);
    if (totalBytes > maxBytes)
      throw new UserError(
        `${where} makes the archive too large: ${totalBytes} bytes, expected at most ${maxBytes}. --max-bytes allows more`,
      );
    names.add(name);
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), entry as AsyncIterable<Buffer>).catch((error) => {
      throw toReadError(file, error);
    });
  }
  return names;
}

/** Finds the dataset's folder inside an archive by looking for datapackage.json. People who repack a dataset may rename the folder. */
async function datasetFolderIn(file: string): Promise<string> {
  for await (const { header } of entriesOf(file))
    if (basename(header.name) === PACKAGE_FILE) return header.name.slice(0, -PACKAGE_FILE.length);
  throw new UserError(`${file} is not a packed dataset: it has no ${PACKAGE_FILE}`);
}

async function* entriesOf(file: string) {
  // some browsers unpack a .gz file but keep its name, so only the first bytes tell whether a file is compressed
  const isGzip = (await buffer(createReadStream(file, { end: 1 }))).equals(Buffer.of(0x1f, 0x8b));
  // no `await` may come between this line and `pipeline`: a stream error without a listener would end the process
  const input = createReadStream(file);
  const archive = tar.extract();
  pipeline(input, isGzip ? createGunzip() : new PassThrough(), archive).catch(() => {}); // the loop below gets the error from `archive`
  try {
    for await (const entry of archive) {
      if (entry.header.type !== 'directory' && !SYSTEM_FILES.test(entry.header.name)) yield entry;
      entry.resume();
    }
  } catch (error) {
    throw toReadError(file, error);
  } finally {
    input.destroy();
    archive.destroy();
  }
}

/** Reports an error as a damaged archive, unless it is already a UserError or came from the operating system. */
function toReadError(file: string, error: unknown): unknown {
  if (error instanceof UserError || fileErrorMessage(error)) return error;
  return new UserError(
    `${file} is not a complete tar file: ${(error as Error).message}\nIf it is another kind of archive, such as .zip, unpack it with another program`,
    { cause: error },
  );
}

/** Checks the README and the other `DOCUMENTS` that `pack` adds to a dataset. Very old archives have none of them. */
async function checkDocuments(file: string, folder: string): Promise<void> {
  const present = DOCUMENTS.filter((name) => existsSync(join(folder, name)));
  if (present.length === 0) return;
  const missing = DOCUMENTS.find((name) => !present.includes(name));
  if (missing) throw new UserError(`${file} is incomplete: ${missing} is missing. Get the original archive`);
  const sums = (await readFile(join(folder, 'SHA256SUMS'), 'utf8')).split('\n');
  for (const name of present) {
    const { sha256 } = await checksum(join(folder, name));
    if (name !== 'SHA256SUMS' && !sums.includes(`${sha256}  ${name}`))
      throw new UserError(`${file}: ${name} was changed: its SHA-256 differs from the one in SHA256SUMS`);
  }
}
