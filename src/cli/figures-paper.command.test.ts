import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { assertTells } from '../tools/testing/facts.js';
import { temporaryFolder } from '../tools/testing/made-up-runs.js';
import { runCli } from '../tools/testing/run-cli.js';

const [, EXAMPLE = ''] =
  /```yaml\n(.*?)```/s.exec(readFileSync(packagePath('docs/figures.md'), 'utf8')) ?? [];

function paperIn(t: TestContext) {
  const folder = temporaryFolder(t);
  const draw = (text: string, ...options: string[]) => {
    writeFileSync(join(folder, 'paper.yml'), text);
    return runCli(['figures', '--paper', join(folder, 'paper.yml'), ...options]);
  };
  return { folder, draw, read: (file: string) => readFileSync(join(folder, file), 'utf8') };
}

test('the file of the guide draws what the same options draw on the command line', async (t) => {
  const { folder, draw, read } = paperIn(t);
  const { exitCode, all } = await draw(EXAMPLE);
  assert.equal(exitCode, 0, all);
  assertTells(read('figs/captions.tex'), '{baseline}', '{tail}', '{writes}', 'write latency');
  await runCli([
    ...'figures --only leader-latency --width 84mm --without-title --statistic p99'.split(' '),
    ...[
      '--faults',
      'memory-limit,CPU contention, 2 CPU hogs',
      '--labels',
      'No fault=Healthy',
      '--out',
      folder,
    ],
  ]);
  assert.equal(read('figs/tail.svg'), read('leader-latency.svg'));
  const checked = await draw(EXAMPLE.replace('p99', 'p50'), '--check');
  assert.deepEqual(checked.all.match(/\w+\.vl\.json/g), ['tail.vl.json']);
});

test('a table beside the file is read, and a statistic that it lacks is refused', async (t) => {
  const { folder, draw } = paperIn(t);
  writeFileSync(join(folder, 'runs.csv'), 'fault,target_role,mean_ms\nnone,,1\nflood,leader,3\n');
  const { all } = await draw('figures: { leader-latency: { data: runs.csv, statistic: p99 } }');
  assertTells(all, 'no statistic p99', 'There are: mean');
});

test.for([
  [
    'figures: { baseline: , b: { figure: baseline, kind: write, data: data/shipped/2022 } }',
    /paper.yml: b: .*There are: read/,
  ],
  ['figures: { baseline: { colour: red } }', /baseline: unknown option: colour.*palette/s],
  ['defaults: { shares: true }\nfigures: { baseline: }', /defaults: the option shares changes none/],
  ['figures: { ../a: { figure: baseline } }', /cannot name a file/],
] as const)('%j is refused, and nothing is written', async ([text, message], t) => {
  const { folder, draw } = paperIn(t);
  const { exitCode, all } = await draw(text);
  assert.match(all, message);
  assert.deepEqual([exitCode, readdirSync(folder)], [1, ['paper.yml']]);
});

test('a paper draws a figure of the user, from a file beside it', async (t) => {
  const { folder, draw, read } = paperIn(t);
  writeFileSync(
    join(folder, 'runs.ts'),
    `export default {
      name: 'runs', title: 'Runs', query: (data) => data.query('select count(*) as n from runs'),
      spec: (values) => ({ data: { values }, mark: 'bar', encoding: { x: { field: 'n', type: 'quantitative' } } }),
      caption: ([{ n }]) => 'There are ' + n + ' runs.',
    };`,
  );
  const { exitCode, all } = await draw('figures: { mine: { figure: runs.ts, data: data/shipped/2022 } }');
  assert.equal(exitCode, 0, all);
  assertTells(read('figures/paper/captions.tex'), '{mine}', 'There are 252 runs');
  assert.match(
    (await draw('figures: { mine: { figure: gone.ts } }')).all,
    /mine: there is no file .*gone\.ts\n/,
  );
});

test('each entry has its own database, also once it is changed, and its labels win over the defaults', async (t) => {
  const { folder, draw, read } = paperIn(t);
  const rows = ['a,none,,100', 'a,flood,leader,50', 'b,none,,100', 'b,flood,leader,20'];
  writeFileSync(join(folder, 'runs.csv'), `database,fault,target_role,throughput\n${rows.join('\n')}\n`);
  await runCli(['ingest', join(folder, 'runs.csv'), '--out', join(folder, 'both')]);
  const { exitCode, all } = await draw(`out: figs
defaults: { figure: leader-throughput, data: both, labels: { No fault: Healthy } }
figures:
  first: { database: a }
  second: { database: b, labels: { No fault: Calm } }`);
  assert.equal(exitCode, 0, all);
  assert.match(read('figs/first.svg'), /Healthy.*>50%/s);
  assert.match(read('figs/second.svg'), /Calm.*>20%/s);
  await draw(`out: figs
defaults: { figure: leader-throughput, data: both, labels: { No fault: Healthy } }
figures:
  first: { database: b }`);
  assert.match(read('figs/first.svg'), /Healthy.*>20%/s);
});
