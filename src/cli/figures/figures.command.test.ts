import assert from 'node:assert/strict';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';
import { figuresFolder } from '../../dataset/places.js';

test('each dataset has a folder of its own for its figures', () => {
  assert.equal(figuresFolder('data/reference/'), 'figures/reference');
  assert.equal(figuresFolder('data/mine'), 'figures/mine');
  assert.equal(figuresFolder('/elsewhere/reference'), 'figures/reference');
});

test('every figure is drawn, without an error, if the reader of the output leaves early', async (context) => {
  const out = temporaryFolder(context);
  const figures = `"$0" "$1" figures --data "$2" --out "$3" --only baseline,outage-anatomy,errors`;
  const { stdout, stderr } = await execa('sh', [
    ...['-c', `${figures} | head -n 1`, process.execPath],
    ...[packagePath('dist/src/cli/main.js'), packagePath('data/shipped/study'), out],
  ]);
  assert.match(stdout, /^baseline +svg/);
  assert.equal(stderr, '');
  const drawn = (await readdir(out)).filter((name) => name.endsWith('.svg'));
  assert.deepEqual(drawn.sort(), ['baseline.svg', 'errors.svg', 'outage-anatomy.svg']);
});

const runFigures = (...args: string[]) =>
  runCli(['figures', '--data', packagePath('data/shipped/example'), ...args]);

test('a plot that would have no bar has no files', async (context) => {
  const out = temporaryFolder(context);
  const options = ['--data', packagePath('data/silent-loss'), '--out', out];
  assert.equal((await runFigures(...options)).exitCode, 0);
  const files = await readdir(out);
  assert.ok(files.includes('outage-anatomy.pdf') && !files.includes('leader-throughput.pdf'), String(files));
  assert.equal((await runFigures(...options, '--check')).exitCode, 0);
});

test('a figure that throws fails the command only after the others are drawn', async (context) => {
  const out = temporaryFolder(context);
  const file = join(out, 'broken.mjs');
  await writeFile(
    file,
    `export default { name: 'broken', order: 1, title: 'Broken', question: 'Why?', caption: () => 'None.',
       query: async () => [1], spec: () => { throw new Error('no such axis'); } };`,
  );
  const { exitCode, stdout, stderr } = await runFigures(file, '--only', 'broken,baseline', '--out', out);
  assert.match(stderr, /^error: broken could not be drawn: no such axis$/m);
  assert.doesNotMatch(stdout, /left out/);
  assert.ok((await readdir(out)).includes('baseline.pdf'));
  assert.equal(exitCode, 1);
});
