import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readdirSync, realpathSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

/** Like `npm ci`, it first empties node_modules. It links a local package as npm does on Windows. */
const FAKE_NPM = `
const fs = require('node:fs');
fs.rmSync('node_modules', { recursive: true, force: true });
fs.mkdirSync('node_modules');
if (process.env.TROUBLE === 'killed in npm') process.kill(Number(process.env.COMMAND_PID), 'SIGKILL');
if (['offline', 'killed in npm'].includes(process.env.TROUBLE)) process.exit(1);
if (process.env.TROUBLE === 'cut short with status 0') process.exit(0);
const { dependencies, devDependencies } = JSON.parse(fs.readFileSync('package.json', 'utf8'));
for (const name of Object.keys({ ...dependencies, ...devDependencies })) {
  if (name === 'local') fs.symlinkSync(fs.realpathSync('local'), 'node_modules/local', 'junction');
  else fs.writeFileSync('node_modules/' + name + '.js', '');
}
fs.writeFileSync('node_modules/.package-lock.json', '');`;

const PRELOAD = `
const fs = require('node:fs');
const { rmSync } = fs;
process.env.COMMAND_PID = process.pid;
fs.rmSync = (path, options) => {
  if (path.endsWith('node_modules') && process.env.TROUBLE === 'mount point') throw new Error('EBUSY');
  if (path.endsWith('node_modules') && process.env.TROUBLE === 'killed while replacing') {
    rmSync(path + '/vega.js');
    process.kill(process.pid, 'SIGKILL');
  }
  rmSync(path, options);
};
require('node:module').syncBuiltinESMExports();`;

const FAKE_BUILD = `
const done = () => true;
export const hasAddedFigures = () => false;
export { done as build, done as buildForDrawing, done as isBuilt, done as isBuiltForDrawing };`;

type Trouble =
  'offline' | 'cut short with status 0' | 'killed in npm' | 'killed while replacing' | 'mount point';

/** A clone with the real install scripts. Each of its commands only loads a package. */
function newClone(context: TestContext, devDependencies: object = { vitest: '1' }) {
  const root = temporaryFolder(context);
  for (const folder of ['bin', 'local', 'src/tools/build', 'dist/src/cli'])
    mkdirSync(join(root, folder), { recursive: true });
  for (const path of ['src/bootstrap.mjs', 'src/tools/build'])
    cpSync(packagePath(path), join(root, path), { recursive: true });
  const files = {
    'package.json': JSON.stringify({ dependencies: { vega: '1' }, devDependencies }),
    'package-lock.json': JSON.stringify({
      packages: { 'node_modules/local': { link: true, resolved: 'local' } },
    }),
    'src/tools/build/build.mjs': FAKE_BUILD,
    'dist/src/cli/main.js': "require('../../../node_modules/vega.js');",
    'preload.cjs': PRELOAD,
    'bin/npm.cjs': FAKE_NPM,
    'bin/npm': '#!/bin/sh\nexec "$NODE" "$0.cjs"',
    'bin/npm.cmd': '@"%NODE%" "%~dp0npm.cjs"',
  };
  for (const [path, text] of Object.entries(files)) writeFileSync(join(root, path), text, { mode: 0o755 });
  const PATH = [join(root, 'bin'), process.env['PATH']].join(delimiter);
  const run = (command: string, trouble?: Trouble) =>
    execa(process.execPath, ['--require', './preload.cjs', 'src/bootstrap.mjs', command], {
      cwd: root,
      env: { PATH, NODE: process.execPath, TROUBLE: trouble },
    });
  return { root, run, has: (name: string) => existsSync(join(root, 'node_modules', `${name}.js`)) };
}

test.for(['offline', 'cut short with status 0', 'killed in npm', 'killed while replacing'] as const)(
  'figures still works offline after an install that was %s',
  async (trouble, context) => {
    const { root, run, has } = newClone(context);
    await run('figures');
    await assert.rejects(run('summary', trouble));
    await run('figures', 'offline');

    await run('summary');
    assert.ok(has('vitest'));
    assert.deepEqual(readdirSync(join(root, 'dist')), ['src']);
  },
);

test('a retry leaves the folder of an interrupted npm alone, because it may still be running', async (context) => {
  const { root, run } = newClone(context);
  const stagingFolders = () => readdirSync(join(root, 'dist/.install'));
  await assert.rejects(run('summary', 'killed in npm'));
  const [interrupted] = stagingFolders();
  await assert.rejects(run('summary', 'offline'));
  assert.deepEqual(stagingFolders(), [interrupted]);
});

test('a failed update keeps the full installation', async (context) => {
  const { root, run, has } = newClone(context);
  await run('summary');
  writeFileSync(join(root, 'package-lock.json'), '{ "packages": {} }');
  await assert.rejects(run('summary', 'offline'), /node_modules was left unchanged/);
  assert.ok(has('vitest'));
});

test('an empty node_modules does not make figures install everything', async (context) => {
  const { root, run, has } = newClone(context);
  mkdirSync(join(root, 'node_modules'));
  await run('figures');
  assert.deepEqual(['vega', 'vitest'].filter(has), ['vega']);
});

test('node_modules can be a mount point', async (context) => {
  const { root, run, has } = newClone(context);
  await run('figures', 'mount point');
  await run('summary', 'mount point');
  assert.ok(has('vitest'));
  assert.deepEqual(readdirSync(join(root, 'dist')), ['src']);
});

test('a local package is linked to its source in the clone', async (context) => {
  const { root, run } = newClone(context, { local: 'file:local' });
  await run('summary');
  assert.equal(realpathSync(join(root, 'node_modules/local')), join(root, 'local'));
});
