import { constants, createReadStream } from 'node:fs';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import tar from 'tar-stream';
import yauzl from 'yauzl';
import { UserError } from '../common/errors.js';
import { fileErrorMessage } from '../common/file-errors.js';
import { compressionOf } from '../dataset/archives.js';

export interface ArchiveEntry {
  readonly path: string;
  /** `file`, `directory`, `symlink`, or another type of tar. */
  readonly type: string;
  /** The unpacked size in bytes. `content` never yields more. */
  readonly size: number;
  /** Can be read until the next entry is requested. */
  content(): AsyncIterable<Buffer>;
}

/** Yields the entries of a .tar, .tar.gz or .zip file, whatever its name. @throws UserError if the file is damaged */
export async function* entriesOf(file: string): AsyncGenerator<ArchiveEntry> {
  const compression = compressionOf(file);
  async function* explainingErrors<T>(items: AsyncIterable<T>): AsyncGenerator<T> {
    try {
      yield* items;
    } catch (error) {
      if (error instanceof UserError || fileErrorMessage(error)) throw error;
      throw new UserError(
        `${file} is not a complete ${compression === 'zip' ? '.zip' : 'tar'} file: ${(error as Error).message}\nGet the file again. If it is no .tar, .tar.gz or .zip, unpack it with another program`,
        { cause: error },
      );
    }
  }
  const entries = compression === 'zip' ? zipEntries(file) : tarEntries(file, compression === 'gzip');
  for await (const entry of explainingErrors(entries))
    yield { ...entry, content: () => explainingErrors(entry.content()) };
}

async function* tarEntries(file: string, isGzip: boolean): AsyncGenerator<ArchiveEntry> {
  // no `await` may come between this line and `pipeline`: a stream error without a listener would end the process
  const input = createReadStream(file);
  const archive = tar.extract();
  pipeline(input, isGzip ? createGunzip() : new PassThrough(), archive).catch(() => {}); // the loop below gets the error from `archive`
  try {
    for await (const entry of archive) {
      const { name: path, type, size = 0 } = entry.header;
      yield { path, type: String(type), size, content: () => entry as AsyncIterable<Buffer> };
      entry.resume();
    }
  } finally {
    input.destroy();
    archive.destroy();
  }
}

async function* zipEntries(file: string): AsyncGenerator<ArchiveEntry> {
  const archive = await yauzl.openPromise(file, { validateEntrySizes: true });
  for await (const entry of archive.eachEntry()) {
    const { fileName: path, uncompressedSize: size, externalFileAttributes } = entry;
    const isLink = ((externalFileAttributes >>> 16) & constants.S_IFMT) === constants.S_IFLNK;
    yield {
      path,
      type: path.endsWith('/') ? 'directory' : isLink ? 'symlink' : 'file',
      size,
      async *content() {
        if (!entry.canDecodeFileData())
          throw new UserError(
            `${file} is a .zip file with ${entry.isEncrypted() ? 'a password' : 'an unusual compression'}: unpack it with another program, and then check the folder: npm run dataset -- verify FOLDER`,
          );
        yield* await archive.openReadStreamPromise(entry);
      },
    };
  }
}
