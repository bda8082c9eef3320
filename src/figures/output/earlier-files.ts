import { statSync } from 'node:fs';
import { join } from 'node:path';
import { checksumOfFile, type FileList, type Listing, pageListing } from './file-list.js';
import { CAPTIONS_FILE, PAGE_FILES, readEntries } from './pages.js';

/** Earlier releases wrote the three pages at the same time, after all figures. */
const PAGES_APART_MS = 20;

/**
 * Returns the listings that `list` lacks, because an earlier release drew the folder. Its captions.json names the files, but has no
 * checksums. So a file counts as drawn only if it has not changed since captions.json, and never if it could hold measurements.
 */
export function earlierListings(folder: string, list: FileList): FileList {
  const entries = list.has(pageListing(CAPTIONS_FILE)) ? [] : readEntries(folder);
  if (entries.length === 0) return new Map();
  const captions = statSync(join(folder, CAPTIONS_FILE));
  const listingOf = (files: readonly string[], marginMs: number): Listing => {
    const checksums: Listing['checksums'] = {};
    for (const file of files) {
      const checksum = checksumOfFile(join(folder, file));
      if (checksum === undefined || file.endsWith('.csv')) continue;
      // a file that was moved here keeps its mtime, but not its ctime
      const { mtimeMs, ctimeMs } = statSync(join(folder, file));
      if (Math.max(mtimeMs - captions.mtimeMs, ctimeMs - captions.ctimeMs) <= marginMs)
        checksums[file] = checksum;
    }
    return { checksums };
  };
  const listings = [
    ...entries.map(({ name, files }) => [name, listingOf(files, 0)] as const),
    ...PAGE_FILES.map((file) => [pageListing(file), listingOf([file], PAGES_APART_MS)] as const),
  ];
  return new Map(listings.filter(([name]) => !list.has(name)));
}
