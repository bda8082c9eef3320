import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { runCli } from '../../../test/helpers/run-cli.js';

const FIGURES = ['figures', '--data', 'runs.csv', '--out', 'out'];

test.for([
  ['none', /no run has a fault/],
  ['pause', /no baseline/],
] as const)(
  'a table whose only fault is %s gets one reason for having no figure',
  async ([fault, reason], t) => {
    const cwd = writeFiles(t, { 'runs.csv': `fault,throughput\n${fault},1000\n${fault},1010\n` });
    const { exitCode, all } = await runCli(FIGURES, { cwd });
    const error = all.slice(all.indexOf('error:')).trim();
    assert.equal(exitCode, 1);
    assert.match(error, reason);
    assert.equal(error.split('\n').length, 2);
  },
);

test('a system that is the baseline keeps its name, and the others are not called faults', async (t) => {
  const cwd = writeFiles(t, { 'runs.csv': 'system,throughput\nAlpha,1000\nBeta,500\n' });
  await runCli([...FIGURES, '--values', 'baseline=Alpha'], { cwd });
  const picture = readFileSync(join(cwd, 'out/node-throughput.svg'), 'utf8');
  assert.match(picture, /Throughput compared with Alpha/);
  assert.doesNotMatch(picture, /\bfault/i);
});

const SERIES = Array.from(
  { length: 30 },
  (_, s) => `${s},none,${100 + (s % 3)}\n${s},slow,${50 + (s % 4)}\n`,
).join('');

test('series that only differ in their level have bars as the main figure', async (t) => {
  const cwd = writeFiles(t, { 'runs.csv': `time_s,fault,throughput\n${SERIES}` });
  const { all } = await runCli(FIGURES, { cwd });
  assert.match(all, /leaves 51% .*timeline.*Main figure: out.node-throughput\.png/s);
});

test('series without a stated fault are not drawn as fault-free baselines', async (t) => {
  const cwd = writeFiles(t, { 'runs.csv': `time_s,system,throughput\n${SERIES.replaceAll('none', 'fast')}` });
  const { all } = await runCli(FIGURES, { cwd });
  assert.deepEqual(all.match(/^\S+(?= +svg)|^Diagnostics/gm), ['timeline']);
});
