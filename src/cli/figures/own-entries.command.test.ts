import assert from 'node:assert/strict';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { PAPER, PAPER_START, paperFolder } from '../../../test/helpers/data/paper-runs.js';

test('a plot, a table and a number come from the chosen runs, and follow the data', async (context) => {
  const { cwd, draw, read, write } = paperFolder(context);
  const { exitCode, all } = await draw(PAPER);
  assert.equal(exitCode, 0, all);
  assert.match(read('figs/own.csv'), /^Raft,1010,1000,1050\r?\nEPaxos,710,700,750/m);
  const tex = read('figs/captions.tex');
  assert.match(tex, /Without Ours\./);
  assert.doesNotMatch(tex, /Kestrel/);
  assert.match(read('figs/own.svg'), /1 of 13 runs of the experiment failed/);
  assert.ok(
    tex.includes('fault & EPaxos & Ours & Raft \\\\\n\\midrule\nflood & 370 & \\textbf{1270} & 520'),
    tex,
  );
  assert.ok(tex.includes('\\dqfigputnumber{speedup}{2.49}'));
  // EPaxos is the third system of the file in both, although each leaves out another
  for (const figure of ['own', 'leader']) assert.match(read(`figs/${figure}.svg`), /fill="#8fcfae"/);
  assert.equal((await draw(PAPER, '--check')).exitCode, 0);

  write(
    'results.csv',
    read('results.csv').replace('Kestrel,none,,32,1,ok,2510', 'Kestrel,none,,32,1,ok,2540'),
  );
  assert.match(
    (await draw(PAPER, '--check')).all,
    /the table wide is .*\n.*the number speedup is .* gives 2\.51/,
  );
  await draw(PAPER);
  rmSync(join(cwd, 'figs/captions.tex'));
  assert.match((await draw(PAPER, '--check')).all, /the number speedup is missing/);
});

test('the option database orders the systems of an own plot', async (context) => {
  const { draw, read } = paperFolder(context);
  await draw(`${PAPER_START}figures:
  own:
    database: EPaxos,Kestrel
    sql: from performance where fault = 'none'
    plot: { mark: bar, x: throughput_per_s, y: database, center: median, interval: true }`);
  assert.match(read('figs/own.svg'), />EPaxos<.*>Ours<.*>Medians\.</s);
});

test('a number has three digits, a count stays exact, and a text stays text', async (context) => {
  const { draw, read } = paperFolder(context);
  await draw(`${PAPER_START}numbers:
  large: select 12345.6::double
  round: select 2.5::double
  count: select 1234
  text: select printf('%d%% of %s', 5, 'R&D')
  all: { sql: select count(*) from runs, where: null }
  raft: { sql: select count(distinct run_id) from run_totals, database: Raft }`);
  assert.deepEqual(
    [...read('figs/captions.tex').matchAll(/^.dqfigputnumber\{\w+\}\{(.*)\}%/gm)].map(([, text]) => text),
    ['12,300', '2.50', '1,234', '5\\% of R\\&D', '37', '6'],
  );
});

test('bold marks the best of a single column of results, and no setting', async (context) => {
  const { draw, read } = paperFolder(context);
  await draw(`${PAPER_START}tables:
  worst:
    sql: select database, workers, printf('%.0f ± 1', min(throughput_per_s)) as lowest from performance group by all order by all
    bold: min`);
  assert.deepEqual(read('figs/captions.tex').match(/(?<=textbf\{)\d+/g), ['350']);
});

test.for([
  ['numbers: { n: from runs }', /paper.yml: n: sql gives 19 rows of \d+ columns, expected one value/],
  ['numbers: { n: select max(p99_ms) from performance }', /n: sql gives null/],
  ["numbers: { n: select count(*) from runs where status <> 'ok' }", /n: sql: no run has the status 'ok'/],
  ['numbers: { n: select max(rate) from performance }', /n: sql: rate is a text/],
  [
    "numbers: { n: select count(*) from runs where fault = 'drought' }",
    /n: sql: no run has the fault 'drought'/,
  ],
  ['numbers: { n: select nothing from runs }', /n: sql: .*nothing/],
  [
    `numbers: { n: "select count(*) from 'results.csv'" }`,
    /n: sql: it can only read the tables of its dataset/,
  ],
  [`numbers: { n: "copy runs to 'runs.csv'" }`, /n: sql: expected one query/],
  ['numbers: { n: "select 1; select 2" }', /n: sql: expected one query/],
  ['numbers: { n: { sql: select 1, bold: max } }', /n: unknown option: bold/],
  ['numbers: { n: { sql: select 1, where: workers = 7 } }', /n: --where: no run matches/],
  ['figures: { own: { sql: from performance } }', /own: an own plot has sql and plot/],
  [
    'figures: { own: { sql: from performance, plot: { mark: bar, x: p9, y: database } } }',
    /own: unknown .*p9/,
  ],
  [
    'figures: { own: { sql: from runs, plot: { mark: tick, x: trial, y: database }, kind: write } }',
    /own: the option kind/,
  ],
  ['figures: { baseline: }\ntables: { baseline: select 1 }', /both a figure and a table/],
] as const)('%s is refused, and nothing is written', async ([entries, message], context) => {
  const { cwd, draw } = paperFolder(context);
  const { exitCode, all } = await draw(PAPER_START + entries);
  assert.match(all, message);
  assert.deepEqual([exitCode, readdirSync(cwd)], [1, ['paper.yml', 'results.csv']]);
});

test('a pivot keeps its columns, and neither a parameter nor a count is bold', async (context) => {
  const { draw, read } = paperFolder(context);
  await draw(`out: figs
defaults: { data: results.csv, where: fault = 'none' and database = 'Raft' }
tables:
  loads: { sql: "pivot (select database, workers, throughput_per_s from performance where batch = 1) on workers in (32, 8) using min(throughput_per_s)", bold: max }
  batches: { sql: "select database, batch, count(*) as n, max(throughput_per_s) as peak from performance group by all order by all", bold: min }`);
  const tex = read('figs/captions.tex');
  assert.match(tex, /^database & 32 +& 8 /m);
  assert.deepEqual(tex.match(/(?<=textbf\{)\d+/g), ['1000', '1050']);
});

test('a where on the writes of runs that also read is refused for a query, which would get both', async (context) => {
  const { draw, write } = paperFolder(context);
  write('results.csv', 'fault,trial,kind,throughput\nnone,1,read,900\nnone,1,write,100\n');
  const paper = `defaults: { data: results.csv, where: kind = 'write' }\nnumbers: { rate: select avg(throughput_per_s) from performance }`;
  assert.match((await draw(paper)).all, /rate: where chooses whole runs/);
});

test('--check names a saved plot as not checked', async (context) => {
  const { draw, write } = paperFolder(context);
  write(
    'saved.vl.json',
    JSON.stringify({ data: { values: [{ n: 1 }] }, mark: 'tick', encoding: { x: { field: 'n' } } }),
  );
  const paper = 'figures: { old: { figure: saved.vl.json, caption: Saved. } }';
  await draw(paper);
  assert.match((await draw(paper, '--check')).all, /^not checked against data, .*: old$/m);
});
