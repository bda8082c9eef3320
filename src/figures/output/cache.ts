// Remembers what was drawn into a folder, so that an unchanged figure is not drawn again.

import { hash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { z } from '../../common/bundled/zod.js';
import { writeFileWhole } from '../../common/files.js';
import { packagePath } from '../../common/paths.js';
import type { Drawing, DrawOptions } from './draw.js';

const CACHE_FILE = '.figure-cache.json';

const ENTRIES = z.record(
  z.string(),
  z.object({ key: z.string(), checksums: z.record(z.string(), z.string()), notes: z.looseObject({}) }),
);

export interface FigureCache {
  /** Returns the earlier drawing of this name, if it has the same key, and its files are intact. */
  get(name: string, key: string | undefined): Drawing | undefined;
  set(name: string, key: string | undefined, drawing: Drawing): void;
  save(): Promise<void>;
}

export function openCache(folder: string): FigureCache {
  const path = join(folder, CACHE_FILE);
  const entries = new Map(Object.entries(readEntries(path)));
  let hasChanged = false;
  return {
    get(name, key) {
      const entry = entries.get(name);
      if (!entry || entry.key !== key) return undefined;
      const files = readIntact(folder, entry.checksums);
      return files && { ...entry.notes, files, isUnchanged: true };
    },
    set(name, key, { files, isUnchanged, ...notes }) {
      if (key === undefined || isUnchanged || notes.threw) return;
      const checksums = Object.entries(files).map(([file, content]) => [file, hash('sha256', content)]);
      entries.set(name, { key, checksums: Object.fromEntries(checksums), notes });
      hasChanged = true;
    },
    async save() {
      if (hasChanged) await writeFileWhole(path, `${JSON.stringify(Object.fromEntries(entries))}\n`);
    },
  };
}

/** Returns a checksum of all that a built-in figure depends on. `subject` identifies the figure and the content of its dataset. */
export function cacheKey(subject: readonly unknown[], options: DrawOptions): string {
  const { fonts } = options;
  const fontFiles = fonts && checksumOfFiles([fonts.regular, fonts.semibold]);
  codeChecksum ??= checksumOfCode();
  return hash('sha256', JSON.stringify([subject, options, fontFiles, codeChecksum, process.version]));
}

/** Stands for the figures that are named after a dataset's faults. To find out that it has none takes longer than all other checks. */
const FURTHER_FIGURES = '(further figures)';

export function lacksFurtherFigures(folder: string, dataKey: string): boolean {
  return openCache(folder).get(FURTHER_FIGURES, dataKey) !== undefined;
}

export async function rememberNoFurtherFigures(folder: string, dataKey: string): Promise<void> {
  if (lacksFurtherFigures(folder, dataKey)) return;
  const cache = openCache(folder);
  cache.set(FURTHER_FIGURES, dataKey, { files: {}, lacksData: true });
  await cache.save();
}

let codeChecksum: string | undefined;

/** package.json pins the libraries. The CSV files have the results of 2022. */
function checksumOfCode(): string {
  const root = join(import.meta.dirname, '../..');
  const modules = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (file) => extname(file) === extname(import.meta.filename),
  );
  const others = ['package.json', 'data/published-2022.csv', 'data/recomputed-2022.csv'];
  return checksumOfFiles([
    ...modules.sort().map((file) => join(root, file)),
    ...others.map((file) => packagePath(file)),
  ]);
}

function checksumOfFiles(paths: readonly string[]): string {
  return hash('sha256', paths.map((path) => hash('sha256', readFileSync(path))).join());
}

/** A missing or damaged cache only costs time. */
function readEntries(path: string): z.infer<typeof ENTRIES> {
  try {
    return ENTRIES.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return {};
  }
}

function readIntact(folder: string, checksums: Record<string, string>): Drawing['files'] | undefined {
  try {
    const files = Object.keys(checksums).map((file) => [file, readFileSync(join(folder, file))] as const);
    const isIntact = files.every(([file, content]) => hash('sha256', content) === checksums[file]);
    return isIntact ? Object.fromEntries(files) : undefined;
  } catch {
    return undefined; // a file was deleted
  }
}
