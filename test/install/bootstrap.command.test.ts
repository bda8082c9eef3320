import assert from 'node:assert/strict';
import { cp, mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

const SOURCES = [
  'src',
  'test',
  'collect',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.build.json',
];
const NOBODY = 2 ** 22 + 1;

/** The project as a new clone has it, with its packages. */
async function newClone(t: TestContext): Promise<string> {
  const root = temporaryFolder(t);
  for (const name of SOURCES) await cp(packagePath(name), join(root, name), { recursive: true });
  await symlink(packagePath('node_modules'), join(root, 'node_modules'));
  return root;
}

const list = (root: string) =>
  execa(process.execPath, [join(root, 'src/bootstrap.mjs'), 'figures', '--list']);

test('of two commands at once in a new clone one builds, and the other waits for it', async (t) => {
  const root = await newClone(t);
  await mkdir(join(root, 'dist'));
  await writeFile(join(root, 'dist/.lock'), String(NOBODY)); // left by one that was killed
  const [one, other] = await Promise.all([list(root), list(root)]);
  assert.equal(one.stdout, other.stdout);
  const [builds, waits] = [one.stderr, other.stderr].sort();
  assert.match(builds!, /^building …$/);
  assert.match(waits!, /^waiting for another command/);
});

test('a figure of one’s own may do what a bundle cannot, and the library works with and without it', async (t) => {
  const root = await newClone(t);
  const file = join(root, 'src/figures/mine.ts');
  const drawInLibrary = async () => {
    const script = `import { openDataset } from 'dqlite-reliability';
      const data = await openDataset(${JSON.stringify(packagePath('data/shipped/example'))});
      console.log(await data.figure('mine').then(() => 'drawn', ({ message }) => message));
      data.close();`;
    return (await execa(process.execPath, ['--input-type=module', '-e', script], { cwd: root })).stdout;
  };
  await list(root);
  await writeFile(
    file,
    `import baseline from './baseline.js';
    export default { ...baseline, name: await Promise.resolve('mine'), title: import.meta.resolve('vega') };`,
  );
  assert.match((await list(root)).stdout, /^mine /m);
  assert.equal(await drawInLibrary(), 'drawn');
  await rm(file);
  assert.doesNotMatch((await list(root)).stdout, /^mine /m);
  assert.match(await drawInLibrary(), /unknown figure/);
});

test('figures of one’s own that do not compile are left out with the reason, and stop nothing', async (t) => {
  const root = await newClone(t);
  const mine = (name: string, text: string) => writeFile(join(root, 'src/figures', name), text);
  await mine('mine.ts', `import { gone } from './parts/gone.js';\nexport default gone;\n`);
  await mine('forgotten.ts', 'export const mine = 1;\n');
  const { stdout, stderr } = await list(root);
  assert.match(stdout, /^baseline /m);
  assert.match(stderr, /^left out: src\/figures\/mine\.ts\(1,\d+\): .*parts\/gone/m);
  assert.match(stderr, /^left out: .*forgotten.* has no default export/m);
  assert.equal((await list(root)).stderr, '', 'it is built once');
});
