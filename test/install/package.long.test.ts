import assert from 'node:assert/strict';
import { access, mkdir, mkdtemp, readdir, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import {
  assertCompiles,
  assertExplores,
  assertKeepsCompiler,
  assertShowsStudy,
  type Installation,
  runInstalled,
} from '../helpers/installed.js';
import { runCellsInJupyter } from '../helpers/jupyter/jupyter-client.js';

// What is committed, installed by npm in every way that it can be, in folders that have nothing else of this project.

/** DuckDB, tslab and the canvas take 220 of it. */
const MOST_MB = 350;
const NPX = 'npx --no-install dqlite-reliability';

let root: string;
let clone: string;
let tarball: string;
beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'installed-'));
  clone = join(root, 'clone');
  // as Git for Windows does it: scripts run in containers all the same, and the data is what it was
  await execa('git', ['clone', '--quiet', '--config', 'core.autocrlf=true', packagePath(), clone]);
  await execa('npm', ['pack'], { cwd: clone });
  const [packed] = (await readdir(clone)).filter((name) => name.endsWith('.tgz'));
  tarball = join(clone, packed!);
});
afterAll(() => rm(root, { recursive: true, force: true }));

async function project(name: string, from: string): Promise<Installation> {
  const folder = join(root, name);
  await mkdir(folder);
  await execa('npm', ['init', '-y'], { cwd: folder });
  await execa('npm', ['install', from, '--no-audit', '--no-fund'], { cwd: folder });
  const { stdout } = await execa('du', ['-sm', 'node_modules'], { cwd: folder });
  assert.ok(Number.parseInt(stdout, 10) <= MOST_MB, `${stdout}: more than ${MOST_MB} MB`);
  // not by npx, which keeps a signal from what it starts
  return { folder, command: [join(folder, 'node_modules/.bin/dqlite-reliability')] };
}

async function assertWorks(installed: Installation, calledAs: string): Promise<void> {
  const main = await realpath(installed.command[0]!);
  await access(join(main, '../../../../docs/plots/2022/overview.png'));
  await assertShowsStudy(installed, calledAs);
  await assertDrawsAndQueries(installed);
  await assertExplores(installed);
  await assertPlays(installed);
  await assertKernel(installed);
}

/** Draws the README's picture, and the result of a query. */
async function assertDrawsAndQueries(installed: Installation): Promise<void> {
  const out = await mkdtemp(join(root, 'drawn-'));
  const query = 'select range as workers, 90 * range as throughput_per_s, range as mean_ms from range(1, 4)';
  for (const [figure, ...args] of [
    ['leader-or-follower', '--width', 'full'],
    ['baseline', '--query', query],
  ] as const) {
    const { exitCode, all } = await runInstalled(
      installed,
      'figures',
      '--only',
      figure,
      '--out',
      out,
      ...args,
    );
    assert.equal(exitCode, 0, all);
    assert.ok((await readdir(out)).includes(`${figure}.png`), all);
  }
}

test('a project installs the tarball of a new clone', async () => {
  const installed = await project('tarball', tarball);
  await assertWorks(installed, NPX);
  await execa('npm', ['install', '@types/node@26'], { cwd: installed.folder });
  await assertCompiles(installed);
});

test('a project that installs it together with TypeScript has its own tsc', async () => {
  const folder = await mkdtemp(join(root, 'typescript-'));
  await execa('npm', ['init', '-y'], { cwd: folder });
  await execa('npm', ['install', tarball, 'typescript', '--no-audit', '--no-fund'], { cwd: folder });
  await execa('npm', ['ci', '--no-audit', '--no-fund'], { cwd: folder });
  await assertKeepsCompiler(folder);
});

test('a project installs the repository', async () => {
  await assertWorks(await project('repository', `git+file://${clone}`), NPX);
});

test('a user installs it for all folders', async () => {
  const prefix = join(root, 'prefix');
  const folder = join(root, 'anywhere');
  await mkdir(folder);
  await execa('npm', ['install', '--global', '--prefix', prefix, tarball, '--no-audit', '--no-fund']);
  const command = [join(prefix, 'bin/dqlite-reliability')];
  await assertWorks({ folder, command }, 'dqlite-reliability');
});

/** A campaign without Docker becomes a dataset with a figure, below the folder, which is then as it was. */
async function assertPlays(installed: Installation): Promise<void> {
  const name = `test-installed-${process.pid}`;
  const scenario = ['2022/crash-follower', '--runtime', 'process', '--duration', '6', '--workers', '2'];
  for (const args of [
    ['collect', ...scenario, '--name', name, '--out', 'data/mine'],
    ['ingest', 'data/mine/captures', '--out', 'data/my-dataset'],
    ['figures', '--data', 'data/my-dataset', '--only', 'errors'],
  ]) {
    const { exitCode, all } = await runInstalled(installed, ...args);
    assert.equal(exitCode, 0, all);
  }
  assert.ok((await readdir(join(installed.folder, 'figures/my-dataset'))).includes('errors.svg'));
  for (const made of ['data', 'figures']) await rm(join(installed.folder, made), { recursive: true });
}

const CELLS = [
  `import { openDataset } from 'dqlite-reliability';
   import { DataFrame } from 'danfojs-node';
   const data = await openDataset();`,
  `await data.figure('baseline')`,
  `const means: DataFrame = new DataFrame([{ a: 1 }, { a: null }]); means.column('a').mean()`,
];

/** The kernel runs cells with the library and danfojs, of which nothing is installed beside the notebook. */
async function assertKernel(installed: Installation): Promise<void> {
  const { folder } = installed;
  const kernels = join(folder, 'share/jupyter');
  const { exitCode, all } = await runInstalled(installed, 'kernel', 'install', '--to', kernels);
  assert.equal(exitCode, 0, all);
  const elsewhere = join(folder, 'elsewhere');
  await mkdir(elsewhere, { recursive: true });
  const answers = await runCellsInJupyter(CELLS, elsewhere, folder, { JUPYTER_PATH: kernels });
  assert.deepEqual(
    answers.map(({ status }) => status),
    ['ok', 'ok', 'ok'],
    JSON.stringify(answers).slice(0, 2000),
  );
  assert.match(JSON.stringify(answers[1]!.outputs), /"image\/png"/);
}
