import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import {
  assertCompiles,
  assertExplores,
  assertShowsExample,
  type Installation,
} from '../testing/installed.js';
import { brokenLinks } from '../testing/links.js';

// The package as npm makes it, beside the packages that it asks for and no others; in package.long.test.ts npm installs it.

let installed: Installation;
let files: string[];
beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'package-'));
  const own = join(folder, 'node_modules/dqlite-reliability');
  await mkdir(own, { recursive: true });
  const args = ['pack', '--json', '--ignore-scripts', '--pack-destination', folder];
  const [packed] = JSON.parse((await execa('npm', args, { cwd: packagePath() })).stdout);
  files = packed.files.map(({ path }: { path: string }) => path);
  await execa('tar', ['-xf', join(folder, packed.filename), '-C', own, '--strip-components=1']);

  const { packages } = JSON.parse(await readFile(packagePath('package-lock.json'), 'utf8'));
  for (const [path, { dev }] of Object.entries<{ dev?: boolean }>(packages)) {
    if (dev || !/^node_modules\/(@[^/]+\/)?[^/]+$/.test(path)) continue;
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await symlink(packagePath(path), join(folder, path));
  }
  await writeFile(join(folder, 'package.json'), '{}');
  installed = { folder, command: [process.execPath, join(own, 'dist/src/cli/main.js')] };
});
afterAll(() => rm(installed.folder, { recursive: true, force: true }));

test('the package has what it runs with, and nothing that is there to make it', async () => {
  assert.deepEqual(
    files.filter((file) => /\.test\.|\.map$|^dist\/\.|^dist\/src\/tools|_test\.go$/.test(file)),
    [],
  );
  for (const file of ['dist/src/index.d.ts', 'dist/LICENSES.txt', 'data/shipped/example/runs.csv'])
    assert.ok(files.includes(file), file);
  for (const file of [
    'docs/stacks.md',
    'collect/examples/valkey/valkey.ts',
    'collect/examples/valkey/package.json',
  ])
    assert.ok(files.includes(file), file);
  const {
    private: isPrivate,
    overrides,
    dependencies,
  } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  assert.equal(isPrivate, undefined);
  // npm ignores the overrides of an installed package, so they may only serve what is bundled
  assert.deepEqual(
    Object.keys({ ...overrides, 'danfojs-node': '' }).filter((name) => name in dependencies),
    [],
  );
  assert.deepEqual(
    Object.entries(dependencies).filter(
      ([name, from]) => name === 'dqlite-reliability' || /[:/]/.test(String(from)),
    ),
    [['canvas', 'npm:@napi-rs/canvas@1.0.11']],
  );
});

test('all links of its pages resolve', () => {
  assert.deepEqual(brokenLinks(join(installed.folder, 'node_modules/dqlite-reliability'), files), []);
});

test('without any dataset it draws its example, also as a figure of one’s own', () =>
  assertShowsExample(installed, 'npx --no-install dqlite-reliability'));

test('its explorer has all that the page loads', () => assertExplores(installed));

test('a strict program in TypeScript that imports it compiles, with the types of all packages, and runs', () =>
  assertCompiles(installed));
