import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { checksum } from '../common/checksum.js';
import { relativeWithSlashes } from '../common/paths.js';
import { readText } from '../common/read-text.js';
import { readDataPackage } from './datapackage.js';
import { PACKAGE_FILE } from './files.js';

/** Returns how a figure names its dataset, and a checksum of the dataset's tables. */
export function sourceOf(
  folder: string,
  name = relativeWithSlashes('.', folder),
): { name: string; checksum: string } {
  const hashes = readText(join(folder, PACKAGE_FILE)).match(/sha256:\w+/g) ?? [];
  return { name, checksum: createHash('sha256').update(hashes.join()).digest('hex').slice(0, 16) };
}

/** Returns a checksum of a dataset's files as they are now. Unlike that of `sourceOf`, it changes when a table is edited by hand. */
export async function contentChecksum(folder: string): Promise<string> {
  const { resources } = await readDataPackage(folder);
  const files = [PACKAGE_FILE, ...resources.map(({ path }) => path)];
  // a missing table is reported by the query that needs it
  const checksums = await Promise.all(files.map((file) => checksum(join(folder, file)).catch(() => null)));
  return createHash('sha256').update(JSON.stringify(checksums)).digest('hex');
}
