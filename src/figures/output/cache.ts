// Finds out whether a figure is unchanged, so that it is not drawn again.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../common/paths.js';
import { BUNDLE } from '../../loader/program.js';
import type { Drawing, DrawOptions } from './draw.js';
import { checksumOf, type Listing } from './file-list.js';

/** Returns the listed drawing, if it has the same key, and its files are intact. */
export function cachedDrawing(
  folder: string,
  listing: Listing | undefined,
  key: string | undefined,
): Drawing | undefined {
  if (key === undefined || listing?.key !== key) return undefined;
  // the listed files of a figure that was left out are links, or of earlier data
  const files = listing.notes?.missing === undefined ? readIntact(folder, listing.checksums) : {};
  return files && { ...listing.notes, files, isUnchanged: true };
}

/** Returns a checksum of all that a built-in figure depends on. `subject` identifies the figure and the content of its dataset. */
export function cacheKey(subject: readonly unknown[], options: DrawOptions): string {
  const { fonts } = options;
  const fontFiles = fonts && checksumOfFiles([fonts.regular, fonts.semibold]);
  codeChecksum ??= checksumOfCode();
  return checksumOf(JSON.stringify([subject, options, fontFiles, codeChecksum, process.version]));
}

let codeChecksum: string | undefined;

/** package.json pins the libraries. The CSV files have the results of 2022. */
function checksumOfCode(): string {
  const others = ['package.json', 'data/published-2022.csv', 'data/recomputed-2022.csv'];
  return checksumOfFiles([BUNDLE, ...others.map((file) => packagePath(file))]);
}

function checksumOfFiles(paths: readonly string[]): string {
  return checksumOf(paths.map((path) => checksumOf(readFileSync(path))).join());
}

function readIntact(folder: string, checksums: Record<string, string>): Drawing['files'] | undefined {
  try {
    const files = Object.keys(checksums).map((file) => [file, readFileSync(join(folder, file))] as const);
    const isIntact = files.every(([file, content]) => checksumOf(content) === checksums[file]);
    return isIntact ? Object.fromEntries(files) : undefined;
  } catch {
    return undefined; // a file was deleted
  }
}
