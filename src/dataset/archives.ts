import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { UserError } from '../common/errors.js';

export const ARCHIVE_EXTENSION = /\.(tar|tar\.gz|tgz|zip)$/i;

/** Tells the compression of a file from its first bytes, because some browsers unpack a file but keep its name. */
export function compressionOf(file: string): 'gzip' | 'zip' | undefined {
  const start = Buffer.alloc(4);
  const descriptor = openSync(file, 'r');
  try {
    readSync(descriptor, start);
  } finally {
    closeSync(descriptor);
  }
  const signature = start.toString('hex');
  if (signature.startsWith('1f8b')) return 'gzip';
  return ['504b0304', '504b0506'].includes(signature) ? 'zip' : undefined;
}

/** @throws UserError if a path that should be a dataset is an archive */
export function refuseArchive(path: string): void {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return;
  // workbooks are zip files too
  const isZip = compressionOf(path) === 'zip' && !/\.(xls[xmb]|ods|numbers)$/i.test(path);
  if (!isZip && !ARCHIVE_EXTENSION.test(path)) return;
  throw new UserError(
    `${path} is a ${isZip ? '.zip' : 'packed'} archive, but expected the folder of a dataset\nIf it holds a dataset, unpack it first: npm run dataset -- unpack ${path} --out DATASET`,
  );
}
