import { createReadStream, createWriteStream, existsSync, statSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import tar from 'tar-stream';
import { UserError } from '../common/errors.js';
import { writeWithLock } from '../common/write-with-lock.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { copyForSharing } from './copy-for-sharing.js';
import { documentsOf } from './documents/documents.js';
import { requireValid } from './verify/verify.js';

/** Makes a document about the dataset in a folder. */
type Writer = (folder: string) => Promise<string>;

/** Packs a dataset into a tar file. The same dataset gives the same bytes. */
export async function pack(folder: string, file: string, makeReadme: Writer, makePage?: Writer) {
  const isCompressed = /\.(tar\.gz|tgz)$/i.test(file);
  if (!isCompressed && /\.(zip|gz|xz|bz2|zst|7z|rar)$/i.test(file))
    throw new UserError(`${file}: expected a name that ends in .tar or .tar.gz`);
  if (existsSync(file)) throw new UserError(`${file} exists already: choose another name`);
  await requireValid(folder);
  const target = resolve(file);
  return writeWithLock(target, async (temporary) => {
    const copy = join(temporary, 'copy');
    const dataPackage = await copyForSharing(folder, copy);
    const tables = [PACKAGE_FILE, ...dataPackage.resources.map(({ path }) => path)];
    const documents = documentsOf(copy, dataPackage, await makeReadme(folder), await makePage?.(folder));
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
    await rename(join(temporary, 'package'), target);
    return { files: tables.length + documents.size, bytes: statSync(target).size, doiUrl: dataPackage.id };
  });
}
