import assert from 'node:assert/strict';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { stackFile } from '../../test/helpers/fakes/memory-stack.js';
import { bundleAgent } from './bundle.js';
import { bundleDriver, type Driver, loadContainer } from './driver.js';

/** Runs the bundle far from the user's files, and returns what it prints. */
async function outputOf({ code }: Driver, folder: string): Promise<string> {
  writeFileSync(join(folder, 'stack.mjs'), code.stack);
  return (await execa(process.execPath, [join(folder, 'stack.mjs')])).stdout;
}

const pathsBelow = (root: string, paths: readonly string[]) =>
  paths
    .filter((path) => path.startsWith(root))
    .map((path) => relative(root, path))
    .sort();

test('packages stay outside of the bundle, however they are installed', async (t) => {
  const root = temporaryFolder(t);
  const stack = stackFile(root, 'app/test/stack.ts', {
    'node_modules/hoisted/package.json': '{"name": "hoisted", "version": "1.0.0"}',
    'node_modules/hoisted/index.js': `exports['com' + 'puted'] = 'CommonJS';`,
    'node_modules/.pnpm/es@2/node_modules/es/package.json':
      '{"name": "es", "version": "2.0.0", "type": "module", "exports": {"./sub": {"import": "./sub.js"}}}',
    'node_modules/.pnpm/es@2/node_modules/es/sub.js': `export default await Promise.resolve('ES');`,
    'app/node_modules/.keep': '',
    'workspace/package.json': '{"name": "workspace", "main": "index.ts"}',
    'workspace/index.ts': `export { computed } from 'hoisted';`,
    'app/tsconfig.json': '{"compilerOptions": {"verbatimModuleSyntax": true}}',
    'app/test/stack.ts': `import { type Stack } from 'dqlite-reliability';
      import es from 'es/sub';
      import { computed } from 'workspace';
      console.log(await es, computed, require('hoisted').computed);`,
  });
  symlinkSync('../../node_modules/.pnpm/es@2/node_modules/es', join(root, 'app/node_modules/es'));
  symlinkSync('../workspace', join(root, 'node_modules/workspace'));
  const driver = await bundleDriver(stack);
  assert.equal(driver.clientVersion, 'es 2.0.0, hoisted 1.0.0');
  assert.deepEqual(pathsBelow(root, driver.paths), ['app/node_modules', 'node_modules']);
  assert.doesNotMatch(driver.code.stack, /puted'/);
  assert.equal(await outputOf(driver, temporaryFolder(t)), 'ES CommonJS CommonJS');
});

test('the container gets the files that the code or a variable names, read-only, and no others', async (t) => {
  const root = temporaryFolder(t);
  const stack = stackFile(root, 'stack.ts', {
    'stack.ts': `import { ca } from './lib/tls.js'; console.log(ca, 'mongodb://db1/?tlsCAFile=root.pem');`,
    'lib/tls.ts': `import { readFileSync } from 'node:fs';
      import { join } from 'node:path';
      export const ca = readFileSync(join(import.meta.dirname, 'certs', 'my ca.pem'), 'utf8');`,
    'lib/certs/my ca.pem': 'certificate',
    'lib/certs/private.key': '',
    'root.pem': '',
    'client.pem': '',
    'data/dump.rdb': '',
  });
  const driver = await bundleDriver(stack);
  assert.equal(driver.clientVersion, null);
  assert.match(await outputOf(driver, temporaryFolder(t)), /^certificate /);
  const place = {
    image: 'driver',
    holderId: 'holder',
    folder: temporaryFolder(t),
    variables: { CERT: './client.pem' },
    secrets: [],
  };
  const { Mounts } = loadContainer(driver, place, {}).HostConfig;
  assert.deepEqual(
    pathsBelow(
      root,
      Mounts.map(({ Source }) => Source),
    ),
    ['client.pem', 'lib/certs/my ca.pem', 'root.pem'],
  );
  assert.ok(Mounts.every(({ ReadOnly }) => ReadOnly));
});

test('a missing package and a syntax error are told with their line', async (t) => {
  const bundle = (text: string) =>
    bundleDriver(stackFile(temporaryFolder(t), 'stack.ts', { 'stack.ts': text }));
  await assert.rejects(bundle(`\nimport '@my/client/promise';`), {
    name: 'UserError',
    message: /stack\.ts:2: .*npm install @my\/client”/,
  });
  await assert.rejects(bundle('import.meta.url;\n\nconst = 1;'), {
    name: 'UserError',
    message: /stack\.ts:3: Expected identifier/,
  });
});

test.for(['in-container', 'on-this-machine'] as const)(
  'outside of this package, the agent %s gets as far as reading its task',
  async (program, t) => {
    const file = join(temporaryFolder(t), 'agent.mjs');
    writeFileSync(file, await bundleAgent(program));
    assert.match((await execa(process.execPath, [file], { reject: false })).stderr, /ENOENT.*task\.json/);
  },
);
