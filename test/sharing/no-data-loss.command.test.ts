import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, type TestContext, test } from 'vitest';
import { checksum } from '../../src/common/checksum.js';
import { readDataPackage } from '../../src/dataset/datapackage.js';
import { pack } from '../../src/sharing/pack.js';
import { unpack } from '../../src/sharing/unpack.js';
import { afterFile } from '../helpers/after-file.js';
import { contentsByPath, temporaryFolder, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { assertTells } from '../helpers/facts.js';
import { runCli } from '../helpers/run-cli.js';

const TABLE = 'fault,workers,throughput,mean_ms\nnone,1,100,10\nnone,2,190,11\nnone,4,300,13\n';
const original = temporaryFolder(afterFile);

beforeAll(async () => {
  writeOutputFiles(original, {
    'baseline.csv': TABLE,
    'results/baseline.csv': TABLE,
    'paper.yml':
      'out: .\ndefaults: { data: baseline.csv }\nfigures: { first: { figure: baseline }, baseline: }',
    'tables.yml': 'out: data\nfigures: { runs: { figure: baseline, data: data } }',
    'captions.json': '{}',
  });
  await runCli(['ingest', 'baseline.csv', '--out', 'data'], { cwd: original });
});

function workspace(context: TestContext) {
  const cwd = temporaryFolder(context);
  cpSync(original, cwd, { recursive: true });
  const at = (path: string) => join(cwd, path);
  const run = (line: string) => runCli(line.split(' '), { cwd });
  const assertRefuses = async (line: string, ...facts: string[]) => {
    const before = contentsByPath(cwd);
    const { exitCode, stderr } = await run(line);
    assertTells(stderr, ...facts);
    assert.deepEqual([exitCode, contentsByPath(cwd)], [1, before]);
  };
  return { at, run, assertRefuses };
}

test.for([
  ['figures --data baseline.csv --only baseline --out .', 'baseline.csv'],
  ['figures --data link.csv --only baseline --out .', 'baseline.csv'],
  ['figures --data results --only baseline --out results', 'baseline.csv'],
  ['figures --data data --only baseline --palette captions.json --out .', 'captions.json'],
  ['figures --paper paper.yml', 'baseline.csv'],
  ['figures --paper tables.yml', 'runs.csv'],
  ['report --data baseline.csv --out link.csv', 'baseline.csv'],
  ['report --data data --out data/run_totals.csv', 'run_totals.csv'],
  ['ingest data/slices.csv --out data', 'slices.csv'],
  ['dataset merge data/part --out data --force', 'part'],
] as const)('%s is refused before anything is written', async ([line, input], context) => {
  const { at, assertRefuses } = workspace(context);
  symlinkSync('baseline.csv', at('link.csv'));
  if (input === 'slices.csv') writeFileSync(at('data/slices.csv'), TABLE);
  if (input === 'part') cpSync(join(original, 'data'), at('data/part'), { recursive: true });
  await assertRefuses(line, 'would destroy the input', input);
});

test('a link to the folder of the input hides nothing, and other names beside it are written', async (context) => {
  const { at, run } = workspace(context);
  symlinkSync('results', at('linked'));
  assert.equal((await run('figures --data results/baseline.csv --only baseline --out linked')).exitCode, 1);
  assert.equal((await run('report --data results/baseline.csv --out linked/report.html')).exitCode, 0);
  assert.equal(readFileSync(at('results/baseline.csv'), 'utf8'), TABLE);
  assert.ok(existsSync(at('results/report.html')));
});

test('ingest stops at a damaged datapackage.json, and keeps the user’s files', async (context) => {
  const { at, run } = workspace(context);
  writeOutputFiles(at('data'), { 'datapackage.json': '{', 'mine.csv': TABLE });
  assert.equal((await run('ingest data/mine.csv --out data')).exitCode, 1);
  assert.equal(readFileSync(at('data/mine.csv'), 'utf8'), TABLE);
});

/** Stores a table as a later release would. */
async function storeTable(data: string, name: string, text: string) {
  const path = `${name}.csv`;
  writeFileSync(join(data, path), text);
  const { bytes, sha256 } = await checksum(join(data, path));
  const description = await readDataPackage(data);
  const others = description.resources.filter((resource) => resource.name !== name);
  const resources = [...others, { name, path, bytes, hash: `sha256:${sha256}` }];
  writeFileSync(join(data, 'datapackage.json'), JSON.stringify({ ...description, resources }));
}

test('a table or column of a later release is kept or refused, and never dropped', async (context) => {
  const { at, assertRefuses } = workspace(context);
  await storeTable(at('data'), 'power', 'watts\n12\n');
  await pack(at('data'), at('later.tar'), async () => '# Data\n');
  await unpack(at('later.tar'), at('later'));
  assert.equal(readFileSync(at('later/power.csv'), 'utf8'), 'watts\n12\n');

  await storeTable(at('data'), 'runs', readFileSync(at('data/runs.csv'), 'utf8').replaceAll('\n', ',rack\n'));
  for (const command of ['upgrade data', 'merge data --out new', 'subset data --out new'])
    await assertRefuses(`dataset ${command}`, 'table power.csv', 'column rack of runs.csv');
  await execa('tar', ['-cf', 'column.tar', 'data'], { cwd: at('.') });
  await assertRefuses('dataset unpack column.tar', 'unexpected rack');
});

test('pack --name chooses the folder in the package, and prints it', async (context) => {
  const { at, run, assertRefuses } = workspace(context);
  await assertRefuses('dataset pack data a.tar --title New --name ../up', '--name', 'letters');
  assertTells((await run('dataset pack data a.tar --name Lab-A')).stdout, 'Lab-A/');
  const { stdout: paths } = await execa('tar', ['-tf', at('a.tar')], { lines: true });
  assert.deepEqual(new Set(paths.map((path) => path.split('/')[0])), new Set(['Lab-A']));
});

test('report replaces its own file, and keeps one that it did not write', async (context) => {
  const { at, run } = workspace(context);
  writeFileSync(at('report.html'), 'My notes');
  assert.match((await run('report --data data')).stderr, /backed up as report.html.bak/);
  assert.equal(readFileSync(at('report.html.bak'), 'utf8'), 'My notes');
  assert.doesNotMatch((await run('report --data data')).stderr, /backed up/);

  writeFileSync(
    at('report.html'),
    readFileSync(at('report.html'), 'utf8').replace('</title>', ', draft</title>'),
  );
  await run('report --data data');
  assert.match(readFileSync(at('report.html.2.bak'), 'utf8'), /, draft<\/title>/);
});
