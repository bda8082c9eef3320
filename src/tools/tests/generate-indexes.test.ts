import assert from 'node:assert/strict';
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { packagePath } from '../../common/paths.js';
import { temporaryFolder } from '../testing/made-up-runs.js';

const FOLDERS = ['collect/faults', 'collect/runtimes', 'src/cli/commands', 'src/results', 'src/figures'];

test('a file that is added to a folder is in its list after the next build, and a test is not', async (t) => {
  const { writeIndexes } = (await import(packagePath('src/generate-indexes.mjs'))) as {
    writeIndexes(root: string): void;
  };
  const root = temporaryFolder(t);
  for (const folder of [...FOLDERS, 'collect/databases'])
    await cp(packagePath(folder), join(root, folder), { recursive: true });
  const list = (folder: string) => readFile(join(root, folder, 'index.ts'), 'utf8');
  for (const folder of FOLDERS) {
    const before = await list(folder);
    await writeFile(join(root, folder, 'brand-new.test.ts'), '');
    writeIndexes(root);
    assert.equal(await list(folder), before, 'a test is in no list');
    await writeFile(join(root, folder, 'brand-new.ts'), "export default { name: 'brand-new', order: 1 };");
    writeIndexes(root);
    assert.match(await list(folder), /import \{? ?brandNew ?\}? from '\.\/brand-new\.js';/);
  }
  assert.match(await list('src/figures'), /\| 'brand-new'/);
  // each database has a folder, not a file
  await mkdir(join(root, 'collect/databases/tiny-db'));
  await writeFile(join(root, 'collect/databases/tiny-db/index.ts'), '');
  writeIndexes(root);
  assert.match(await list('collect/databases'), /import tinyDb from '\.\/tiny-db\/index\.js';/);
});
