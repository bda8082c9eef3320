import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../common/paths.js';
import { testOnce } from '../testing/test-once.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';
import { pagesFromData } from './readme.js';

const folders = COMMITTED_DATASETS.map((name) => `data/${name}`);
const pages = ['data/OPERATORS.md', 'data/DATABASES.md', 'collect/scenarios/README.md'];

testOnce(
  'the tables in pages are those of the data (mend with: npm run readme)',
  { code: [import.meta.url], files: [...pages, ...folders, ...folders.flatMap(picturesOn)] },
  async () => {
    for (const { path, before, after } of await pagesFromData()) assert.equal(before, after, path);
  },
);

/** The pictures that the page of a dataset shows. */
function picturesOn(folder: string): string[] {
  const page = readFileSync(packagePath(folder, 'README.md'), 'utf8');
  return [...page.matchAll(/<img src="([^"]+)"/g)].map(([, path]) => join(folder, path!));
}
