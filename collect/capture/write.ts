import { readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { checksum } from '../../src/common/checksum.js';
import { csv } from '../../src/common/csv.js';
import { relativeWithSlashes } from '../../src/common/paths.js';
import { TABLES } from '../../src/dataset/schema.js';
import { CAPTURE, CAPTURE_FORMAT, type CapturedRun, type Manifest } from './format.js';

/** A capture omits these columns: run_id is the name of the folder, and `ingest` computes time_s. */
const OMITTED_COLUMNS = ['run_id', 'time_s'];

export function toCsv(table: 'events' | 'evidence' | 'samples', rows: readonly object[]): string {
  const columns = TABLES[table].columns
    .map(({ name }) => name)
    .filter((name) => !OMITTED_COLUMNS.includes(name));
  return csv(columns, rows);
}

/** Writes the manifest, and only then renames `tmpFolder` to `folder`, so that a capture with its final name is always complete. */
export async function sealCapture(tmpFolder: string, folder: string, run: CapturedRun): Promise<void> {
  const manifest: Manifest = { format: CAPTURE_FORMAT, run, files: await checksums(tmpFolder) };
  await writeFile(join(tmpFolder, CAPTURE.manifest), `${JSON.stringify(manifest, null, 2)}\n`);
  await rename(tmpFolder, folder);
}

async function checksums(folder: string): Promise<Manifest['files']> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return Promise.all(
    paths
      .sort()
      .map(async (path) => ({ path: relativeWithSlashes(folder, path), ...(await checksum(path)) })),
  );
}
