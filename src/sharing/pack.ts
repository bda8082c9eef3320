import { createReadStream, createWriteStream, existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import tar from 'tar-stream';
import { UserError } from '../common/errors.js';
import { writeFileWhole } from '../common/files.js';
import { move } from '../common/move.js';
import { writeWithLock } from '../common/write-with-lock.js';
import { ARCHIVE_EXTENSION } from '../dataset/archives.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { copyForSharing } from './copy-for-sharing.js';
import { documentsOf, type Writer } from './documents/documents.js';
import { convertForRelease02 } from './for-release-0-2.js';
import { requireValid } from './verify/verify.js';

/**
 * Packs a dataset into a tar file. The same dataset gives the same bytes.
 * @param release an earlier release that must be able to unpack it. That one refuses a page in the package, so the page is put beside it
 */
export async function pack(
  folder: string,
  file: string,
  makeReadme: Writer,
  makePage?: Writer,
  release?: '0.2.0',
) {
  const isCompressed = /\.(tar\.gz|tgz)$/i.test(file);
  if (!isCompressed && /\.(zip|gz|xz|bz2|zst|7z|rar)$/i.test(file))
    throw new UserError(`${file}: expected a name that ends in .tar or .tar.gz`);
  const pageFile = release && makePage && `${file.replace(ARCHIVE_EXTENSION, '')}.html`;
  for (const path of [file, pageFile])
    if (path && existsSync(path)) throw new UserError(`${path} exists already: choose another name`);
  await requireValid(folder);
  const target = resolve(file);
  return writeWithLock(target, async (temporary) => {
    const copy = join(temporary, 'copy');
    const copied = await copyForSharing(folder, copy);
    const dataPackage = release ? await convertForRelease02(copy, copied) : copied;
    const tables = [PACKAGE_FILE, ...dataPackage.resources.map(({ path }) => path)];
    const [readme, page] = [await makeReadme(folder), await makePage?.(folder)];
    const documents = documentsOf(copy, dataPackage, readme, pageFile ? undefined : page);
    const rootFolder = /^[a-z0-9][a-z0-9._-]*$/.test(dataPackage.name) ? dataPackage.name : 'dataset';
    // people may repack the files as .zip, which has no dates before 1980
    const mtime = new Date(Math.max(Date.parse(dataPackage.created) || 0, Date.UTC(1980, 0, 2)));
    const header = (name: string, size: number) => ({ name: `${rootFolder}/${name}`, size, mtime });
    const archive = tar.pack();
    const compressor = isCompressed ? createGzip() : new PassThrough();
    const writing = pipeline(archive, compressor, createWriteStream(join(temporary, 'package')));
    const adding = (async () => {
      for (const name of tables) {
        const entry = archive.entry(header(name, statSync(join(copy, name)).size));
        await pipeline(createReadStream(join(copy, name)), entry);
      }
      for (const [name, text] of documents) archive.entry(header(name, Buffer.byteLength(text)), text);
      archive.finalize();
    })();
    await Promise.all([writing, adding]);
    if (pageFile && page) await writeFileWhole(pageFile, page);
    await move(join(temporary, 'package'), target);
    return {
      files: tables.length + documents.size,
      bytes: statSync(target).size,
      pageFile,
    };
  });
}
