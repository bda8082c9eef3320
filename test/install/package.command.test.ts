import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { assertTells } from '../helpers/facts.js';
import {
  assertCompiles,
  assertExplores,
  assertShowsStudy,
  type Installation,
  runInstalled,
} from '../helpers/installed.js';
import { brokenLinks } from '../runner/links.js';

// The package as npm makes it, beside the packages that it asks for and no others; in package.long.test.ts npm installs it.

let installed: Installation;
let files: string[];
beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'package-'));
  const own = join(folder, 'node_modules/dqlite-reliability');
  await mkdir(own, { recursive: true });
  const args = ['pack', '--json', '--ignore-scripts', '--pack-destination', folder];
  const [packed] = JSON.parse((await execa('npm', args, { cwd: packagePath() })).stdout);
  files = packed.files
    .map(({ path }: { path: string }) => path)
    .filter((path: string) => !path.startsWith('node_modules/'));
  await execa('tar', ['-xf', join(folder, packed.filename), '-C', own, '--strip-components=1']);

  const { packages } = JSON.parse(await readFile(packagePath('package-lock.json'), 'utf8'));
  for (const [path, { dev, inBundle }] of Object.entries<{ dev?: boolean; inBundle?: boolean }>(packages)) {
    const isOnlyInBundle = inBundle && !/^node_modules\/(@types\/node|undici-types)$/.test(path);
    if (dev || isOnlyInBundle || !/^node_modules\/(@[^/]+\/)?[^/]+$/.test(path)) continue;
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await symlink(packagePath(path), join(folder, path));
  }
  await writeFile(join(folder, 'package.json'), '{}');
  installed = { folder, command: [process.execPath, join(own, 'dist/src/cli/main.js')] };
});
afterAll(() => rm(installed.folder, { recursive: true, force: true }));

test('the package has what it runs with, and nothing that is there to make it', async () => {
  assert.deepEqual(
    files.filter((file) => /\.test\.|\.js\.map$|^dist\/\.|^dist\/(src\/tools|test)|_test\.go$/.test(file)),
    [],
  );
  for (const file of [
    'dist/src/index.d.ts',
    'dist/LICENSES.txt',
    'dist/program.cjs.map',
    'data/shipped/example/runs.csv',
  ])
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
    [['canvas', 'npm:@napi-rs/canvas@1.2.2']],
  );
});

test('it declares the optional packages of its bundle, because `npm ci` fails in a project whose lock file lacks them', async () => {
  const { packages } = JSON.parse(await readFile(packagePath('package-lock.json'), 'utf8'));
  const optional = Object.keys(packages).filter((path) => packages[path].inBundle && packages[path].optional);
  assert.deepEqual(
    optional.map((path) => path.replace('node_modules/', '')),
    Object.keys(packages[''].optionalDependencies),
  );
});

test('no package that npm installs beside it has a command that could replace the project’s compiler', async () => {
  const { packages } = JSON.parse(await readFile(packagePath('package-lock.json'), 'utf8'));
  const compilers = Object.keys(packages).filter((path) => !packages[path].dev && packages[path].bin?.tsc);
  assert.deepEqual(compilers, ['node_modules/@tslab/typescript-for-tslab']);
  for (const path of compilers)
    assert.ok(existsSync(join(installed.folder, 'node_modules/dqlite-reliability', path)), path);
});

test('all links of its pages resolve', () => {
  assert.deepEqual(brokenLinks(join(installed.folder, 'node_modules/dqlite-reliability'), files), []);
});

test('without any dataset it draws the study, also as a figure of one’s own', () =>
  assertShowsStudy(installed, 'npx --no-install dqlite-reliability'));

test('its explorer has all that the page loads', () => assertExplores(installed));

test('a strict program in TypeScript that imports it compiles, with the types of all packages, and runs', () =>
  assertCompiles(installed));

const read = (path: string) => readFileSync(join(installed.folder, path), 'utf8');
const README = readFileSync(packagePath('README.md'), 'utf8');

async function run(line: string, status = 0, folder = installed.folder): Promise<string> {
  const { exitCode, all } = await runInstalled({ ...installed, folder }, ...line.split(' '));
  assert.equal(exitCode, status, all);
  return all;
}

test('a bare `figures` draws the README’s picture, and only the study', async () => {
  assertTells(await run('figures'), 'All faults, in one picture', join('figures', 'overview.pdf'));
  assert.equal(
    read('figures/overview.vl.json'),
    readFileSync(packagePath('test/figures/specs/overview.vl.json'), 'utf8'),
  );
  assert.ok(existsSync(join(installed.folder, 'figures/overview.png')));
  assert.ok(!existsSync(join(installed.folder, 'figures/example')));
});

test('the five plots are of the study, even if the user has other datasets', async () => {
  const folder = join(installed.folder, 'own');
  await cp(packagePath('data/shipped/example'), join(folder, 'data/reference'), { recursive: true });
  await run('figures --only baseline', 0, folder);
  assert.match(JSON.parse(read('own/figures/captions.json'))[0].source.name, /shipped.study$/);
});

test('the README’s `pack` works, and no command changes a shipped dataset', async () => {
  const [, args] = /^\$ npm run dataset -- (pack \S+ \S+)/m.exec(README) ?? [];
  assertTells(await run(`dataset ${args} --title Borrowed`), 'licence: CC-BY-4.0');
  assert.ok((await readFile(join(installed.folder, 'study.tar'))).includes('title: "Borrowed"'));
  for (const command of ['describe --title Borrowed', 'upgrade', 'page'])
    assertTells(await run(`dataset ${command} data/shipped/2022`, 1), 'copy', '--out');
  assert.doesNotMatch(read('node_modules/dqlite-reliability/data/shipped/2022/datapackage.json'), /Borrowed/);
});

test('a read-only installation runs a notebook, and packs a dataset under another title', async (context) => {
  const own = join(installed.folder, 'node_modules/dqlite-reliability');
  await execa('chmod', ['-R', 'a-w', own]);
  context.onTestFinished(async () => void (await execa('chmod', ['-R', 'u+w', own])));
  const folder = join(installed.folder, 'read-only');
  await mkdir(folder);
  for (const line of ['notebooks 00', 'dataset pack data/shipped/example e.tar --title Mine']) {
    const { exitCode, all } = await runInstalled({ ...installed, folder }, ...line.split(' '));
    assert.equal(exitCode, 0, all);
  }
  // root could write to it anyway
  assert.ok(statSync(join(folder, 'notebooks/00-first-steps.ipynb')).mode & 0o200);
});

test('the README’s cell runs', async () => {
  const [, cell = ''] = /```ts\n(import \{ openDataset.*?)```/s.exec(README) ?? [];
  await writeFile(
    join(installed.folder, 'cell.mjs'),
    cell.replace(/^plot.*/m, 'console.log((await $&).svg)'),
  );
  const { stdout, stderr } = await execa(process.execPath, ['cell.mjs'], { cwd: installed.folder });
  assert.match(stdout, /<svg/);
  assert.equal(stderr, '');
});

test('the README’s commands print what it shows', async () => {
  const [, table = ''] = /```csv\n(.*?)```/s.exec(README) ?? [];
  const folder = join(installed.folder, 'readme');
  await mkdir(folder);
  await writeFile(join(folder, 'results.csv'), table);
  const examples = [...README.matchAll(/```console\n\$ npm run (\w+) -- (.*?)\n(.*?)```/gs)];
  assert.equal(examples.length, 3);
  const withoutSizes = (text: string) => text.replace(/\d+ bytes/g, 'SIZE');
  for (const [, script, args, shown = ''] of examples) {
    const printed = withoutSizes(await run(`${script} ${args}`, 0, folder));
    for (const part of shown.split('…'))
      assert.ok(printed.includes(withoutSizes(part).trim()), `${part}\n${printed}`);
  }
});

test.for(['summary --data', 'check --data', 'dataset info', 'dataset verify'])(
  '%s finds a shipped dataset by its name',
  async (command) => {
    await run(`${command} data/shipped/example`);
  },
);

test.for([
  'report --data',
  'notebooks --data',
  'compare data/shipped/2022',
  'dataset merge --out x',
  'dataset subset --out x',
  'dataset restore --out x',
])('%s tells how to get a dataset that the package lacks', async (command) => {
  assertTells(await run(`${command} data/shipped/restarts`, 1), 'restarts', 'package', 'clone');
});
