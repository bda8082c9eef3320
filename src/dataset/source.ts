import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { relativeWithSlashes } from '../common/paths.js';
import { readText } from '../common/read-text.js';
import { PACKAGE_FILE } from './files.js';

/** Returns how a figure names its dataset, and a checksum of the dataset's tables. */
export function sourceOf(
  folder: string,
  name = relativeWithSlashes('.', folder),
): { name: string; checksum: string } {
  const hashes = readText(join(folder, PACKAGE_FILE)).match(/sha256:\w+/g) ?? [];
  return { name, checksum: createHash('sha256').update(hashes.join()).digest('hex').slice(0, 16) };
}
