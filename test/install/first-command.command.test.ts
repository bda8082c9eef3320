import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder, writeOutputFiles } from '../helpers/data/made-up-runs.js';

const SOURCES = [
  'src',
  'test',
  'collect',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.build.json',
];

const SCRIPT = `
import { openDataset, plot, show } from 'dqlite-reliability';
const data = await openDataset('data/shipped/study');
const rows = await data.sql("from performance where setting = 'No fault, 1 worker' and kind = 'read'");
const { svg } = await plot(rows, { mark: 'point', x: 'trial', y: 'throughput_per_s' });
console.log(rows.length + ' trials, ' + (svg.startsWith('<svg') && 'drawn'));
await data.frame('from runs').catch((error) => console.log(String(error)));
await show(rows).catch((error) => console.log(String(error)));
data.close();`;

test('a new clone draws and runs a script without the development tools, and draws again when its code changes', async (context) => {
  const cwd = temporaryFolder(context);
  for (const name of SOURCES) cpSync(packagePath(name), join(cwd, name), { recursive: true });
  symlinkSync(packagePath('data'), join(cwd, 'data'));
  const draw = () =>
    execa('npm', ['run', 'figures', '--prefer-offline', '--', '--only', 'baseline'], { cwd });
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');

  writeOutputFiles(cwd, { 'figures/baseline.svg': 'edited' });

  assert.deepEqual((await draw()).stderr.match(/\S+\.bak/g), ['baseline.svg.bak']);
  assert.equal(
    read('figures/baseline.vl.json'),
    readFileSync(packagePath('test/figures/specs/baseline.vl.json'), 'utf8'),
  );
  const isInstalled = (name: string) => existsSync(join(cwd, 'node_modules', name));
  assert.deepEqual(['vega', 'vitest', 'tslab', 'typescript'].filter(isInstalled), ['vega']);
  assert.match((await draw()).stderr, /^up to date.* 1 figure$/);

  writeFileSync(join(cwd, 'script.mjs'), SCRIPT);
  const { stdout } = await execa(process.execPath, ['script.mjs'], { cwd, lines: true });
  assert.equal(stdout[0], '20 trials, drawn');
  assert.match(stdout[1] ?? '', /^UserError: data frames .* npm run build/);
  assert.match(stdout[2] ?? '', /^UserError: .*npm run jupyter/);

  const source = 'src/figures/baseline.ts';
  writeFileSync(join(cwd, source), read(source).replace("title: '", "title: 'Edited: "));
  assert.equal((await draw()).stderr, 'building …');
  assert.match(read('figures/captions.tex'), /Edited: /);
});
