import assert from 'node:assert/strict';
import { cpSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { paperFolder } from '../../../test/helpers/data/paper-runs.js';
import { packagePath } from '../../common/paths.js';

test('--watch notices changes in a dataset whose folder was replaced', async (context) => {
  const folder = temporaryFolder(context);
  const data = join(folder, 'data');
  for (const copy of [data, `${data}.new`])
    cpSync(packagePath('data/shipped/example'), copy, { recursive: true });
  const args = ['figures', '--watch', '--data', data, '--out', join(folder, 'figures'), '--only', 'baseline'];
  const options = { reject: false, timeout: 60_000 };
  const watching = execa(process.execPath, [packagePath('dist/src/cli/main.js'), ...args], options);
  const changes = [
    () => {
      renameSync(data, `${data}.old`);
      renameSync(`${data}.new`, data);
    },
    () => writeFileSync(join(data, 'README.md'), 'Notes'),
    () => watching.kill(),
  ];
  for await (const line of watching) if (line.startsWith('watching for changes')) changes.shift()!();
  assert.equal(changes.length, 0, 'each change causes a drawing');
});

test('--watch follows a paper’s file and its results', async (context) => {
  const { cwd, write } = paperFolder(context);
  const paper = (sql: string) => `defaults: { data: results.csv }\nnumbers: { rate: ${sql} }`;
  write('paper.yml', paper('select max(throughput_per_s) from performance'));
  const args = [packagePath('dist/src/cli/main.js'), 'figures', '--paper', 'paper.yml', '--watch'];
  const watching = execa(process.execPath, args, { cwd, reject: false, timeout: 120_000 });
  const changes = [
    () => write('paper.yml', paper('select min(throughput_per_s) from performance')),
    () => write('results.csv', 'fault,throughput\nnone,321\n'),
    () => watching.kill(),
  ];
  const rates = new Set<string>();
  for await (const line of watching) {
    const [, rate] = /^rate +(.*)/.exec(line) ?? [];
    if (rate && !rates.has(rate)) changes.shift()?.();
    if (rate) rates.add(rate);
  }
  assert.deepEqual([...rates], ['7,550', '140', '321']);
});
