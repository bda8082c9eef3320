import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { writeNotebook } from '../../../src/notebook/runner/ipynb.js';

export async function writeTestNotebook(folder: string, sources: readonly string[]): Promise<string> {
  const path = join(mkdtempSync(join(folder, 'notebook-')), 'made.ipynb');
  const cells = sources.map((source) => ({
    cell_type: 'code' as const,
    source,
    metadata: {},
    outputs: [],
    execution_count: null,
  }));
  await writeNotebook(path, { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 });
  return path;
}
