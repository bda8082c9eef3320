import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';
import { smallestFontPx, svgSize } from '../../figures/render/svg.js';
import { openDataset } from '../../notebook/data/data.js';
import { plot } from '../../notebook/plot/plot.js';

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

test('a plot from a notebook gets the paper’s width, font size and theme, and its caption', async (t) => {
  const { folder, draw, read } = paperIn(t);
  const rows = [1, 2].flatMap((x) => ['a', 'b'].map((kind) => ({ x, y: x * x, kind })));
  const save = (title: string) =>
    plot(rows, { mark: 'line', x: 'x', y: 'y', color: 'kind', facet: 'kind', title }).save(
      join(folder, 'own.vl.json'),
      { width: 'full' },
    );
  const paper = `out: figs
defaults: { width: 90mm, font-size: 9, theme: grey }
figures: { growth: { figure: own.vl.json, caption: "Up 100% & more." } }`;
  await save('First');
  const { exitCode, all } = await draw(paper);
  assert.equal(exitCode, 0, all);
  const svg = read('figs/growth.svg');
  const scale = svgSize(svg)[0] / Number(/viewBox="0 0 ([\d.]+)/.exec(svg)?.[1]);
  assert.equal(Math.round((svgSize(svg)[0] * 25.4) / 96), 90);
  assert.equal(Math.round(0.75 * scale * smallestFontPx(svg)), 9);
  assert.doesNotMatch(svg, /#0b5c94/);
  assertTells(read('figs/captions.tex'), 'Up 100\\% \\& more.');
  assert.doesNotMatch(read('figs/captions.tex'), /\\dqfigput\{setup\}\{/);

  assert.doesNotMatch(
    read('figs/growth.vl.json'),
    new RegExp(`"width": ${JSON.parse(read('own.vl.json')).spec.width}\\b`),
  );

  await save('Second');
  await draw(paper);
  assertTells(read('figs/growth.svg'), 'Second');
  assertTells((await draw('figures: { a: { figure: own.vl.json } }')).all, 'needs a caption');
  assertTells(
    (await draw('figures: { a: { figure: own.vl.json, caption: A, kind: read } }')).all,
    'kind cannot change',
  );
  assertTells((await draw('figures: { baseline: { caption: A } }')).all, 'caption is for an own plot');
});

test('a saved figure is refused at a width that would shrink its letters', async (t) => {
  const { folder, draw } = paperIn(t);
  const data = await openDataset(packagePath('data/shipped/example'));
  t.onTestFinished(() => data.close());
  await data.figure('leader-latency').save(join(folder, 'wide.vl.json'), { width: 'full' });
  const paperAt = (width: string) => `figures: { a: { figure: wide.vl.json, caption: A, width: ${width} } }`;
  assert.match((await draw(paperAt('column'))).all, /letters would have 3\.\d pt/);
  assert.equal((await draw(paperAt('full'))).exitCode, 0);
});
