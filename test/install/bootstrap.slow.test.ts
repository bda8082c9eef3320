import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transform } from 'esbuild';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

const BOOTSTRAP = packagePath('src/bootstrap.mjs');

/** Runs the script in a Node that claims this version. `start` stands for all that the script loads. */
function bootstrap(context: TestContext, version: string, start: string) {
  const folder = temporaryFolder(context);
  copyFileSync(BOOTSTRAP, join(folder, 'bootstrap.mjs'));
  mkdirSync(join(folder, 'tools/build'), { recursive: true });
  writeFileSync(join(folder, 'tools/build/start.mjs'), start);
  writeFileSync(
    join(folder, 'version.cjs'),
    `Object.defineProperty(process.versions, 'node', { value: '${version}' });`,
  );
  return execa(process.execPath, ['--require', './version.cjs', 'bootstrap.mjs'], {
    cwd: folder,
    reject: false,
  });
}

test.for(['12.22.9', '20.19.0', '25.9.0'])(
  'Node %s is refused before anything else is loaded',
  async (version, context) => {
    const { exitCode, stderr } = await bootstrap(context, version, 'syntax that it lacks');
    assert.equal(exitCode, 1);
    const { engines } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
    for (const fact of [version, engines.node.replace('>=', '')]) assert.ok(stderr.includes(fact), stderr);
  },
);

test.for(['26.0.0', '27.1.0'])('Node %s runs the command', async (version, context) => {
  const { exitCode, stdout } = await bootstrap(context, version, "console.log('ran');");
  assert.deepEqual([exitCode, stdout], [0, 'ran']);
});

test.for([
  ['sets its status', 'process.exitCode = 2;', 2],
  ['throws', 'throw new Error();', 1],
  ['never finishes', 'await new Promise(() => {});', 13],
] as const)('a command that %s does not end with 0', async ([, start, status], context) => {
  assert.equal((await bootstrap(context, '26.0.0', start)).exitCode, status);
});

test('the check has no syntax that an old Node lacks', async () => {
  const compileFor = async (target: string) =>
    (await transform(readFileSync(BOOTSTRAP, 'utf8'), { target, supported: { 'dynamic-import': true } }))
      .code;
  assert.equal(await compileFor('es2017'), await compileFor('esnext'));
});
