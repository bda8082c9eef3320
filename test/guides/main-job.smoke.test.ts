// The main job from end to end, with the built program. The captures are of a real dqlite cluster: four runs of 3 s.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { execaNode } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { barsIn, curvesIn } from '../helpers/figures/drawn-marks.js';
import { writeTestNotebook } from '../helpers/jupyter/write-notebook.js';

const CAPTURES = packagePath('test/fixtures/small-campaign');
const FIVE_PLOTS = [
  'baseline',
  'leader-throughput',
  'leader-latency',
  'follower-throughput',
  'follower-latency',
];

const CELLS = [
  `import { openDataset, plot } from 'dqlite-reliability';
   const data = await openDataset();
   const answered = await data.sql("from requests where outcome = 'ok'");
   console.log(answered.length, 'answered')`,
  `plot(answered, { mark: 'point', x: 'due_s', y: 'latency_ms' })`,
  // Two campaigns have the same block numbers. In their four blocks, the residuals of the ratio 0.5 are ±10.
  // Its margin is Student's t times the standard error: 3.1824 × √(400 / 3 / 4) / 250 = 0.0735.
  `const trials = (fault: string, rates: number[]) => rates.map((rate, i) => ({ fault, rate, block: i % 2, block_id: i }));
   const rows = [...trials('none', [100, 200, 300, 400]), ...trials('hog', [40, 110, 160, 190])];
   await (await plot(rows, { mark: 'bar', x: 'rate', y: 'fault', baseline: 'none', interval: true })).save('ratio.csv')`,
];

function countAnswersInCaptures(): number {
  const attempts = readdirSync(CAPTURES).flatMap((run) =>
    parse<{ outcome: string }>(readFileSync(join(CAPTURES, run, 'results/attempts.csv')), {
      columns: true,
      comment: '#',
    }),
  );
  return attempts.filter(({ outcome }) => outcome === 'ok').length;
}

test('captures become a dataset, the five plots, a notebook, and a package that gives the same plot', async (context) => {
  const cwd = temporaryFolder(context);
  const run = (...args: string[]) => execaNode(packagePath('dist/src/cli/main.js'), args, { cwd });
  const read = (file: string) => readFileSync(join(cwd, file), 'latin1');

  await run('ingest', CAPTURES, '--out', 'mine');
  await run('figures', '--data', 'mine', '--out', 'plots', '--only', FIVE_PLOTS.join());
  for (const name of FIVE_PLOTS) {
    assert.match(read(`plots/${name}.svg`), name === 'baseline' ? /No fault/ : /CPU limit/);
    assert.match(read(`plots/${name}.pdf`), /^%PDF/);
    assert.match(read(`plots/${name}.png`), /^.PNG/);
  }

  const notebook = await writeTestNotebook(cwd, CELLS);
  await run('notebooks', notebook, '--data', 'mine', '--write');
  const saved = readFileSync(notebook, 'utf8');
  assert.match(saved, new RegExp(`"${countAnswersInCaptures()} answered`));
  assert.match(saved, /"image\/png"/);
  assert.match(readFileSync(join(notebook, '../ratio.csv'), 'utf8'), /^hog,0\.5,0\.4265\d*,0\.5734\d*$/m);

  await run('dataset', 'pack', 'mine', 'mine.tar');
  await run('dataset', 'unpack', 'mine.tar', '--out', 'theirs');
  await run('figures', '--data', 'theirs', '--out', 'again', '--only', 'leader-throughput');
  assert.equal(read('again/leader-throughput.svg'), read('plots/leader-throughput.svg'));
});

const RUNS = `case,threads,ops,seconds,ms,warmup
healthy,1,10,10,900,true
healthy,1,1000,10,10,false
healthy,4,3200,10,12.5,false
healthy,8,3600,10,22,false
healthy,8,3800,10,21,false
healthy,8,8000,20,20,false
healthy,8,4200,10,19,false
healthy,8,4400,10,18,false
backup,8,800,10,100,false
backup,8,900,10,90,false
backup,8,1000,10,80,false
backup,8,1100,10,70,false
backup,8,2400,20,66,false
`;

const QUERY = `select if("case" = 'healthy', 'none', "case") as fault, if("case" = 'healthy', 'none', 'leader') as target_role,
  threads as workers, ops / seconds as throughput_per_s, ms as mean_ms from 'runs.csv' where not warmup`;

test('the result of a query is drawn with its means and their confidence intervals', async (context) => {
  const cwd = temporaryFolder(context);
  writeFileSync(join(cwd, 'runs.csv'), RUNS);
  const args = ['figures', '--query', QUERY, '--only', 'baseline,leader-throughput', '--out', '.'];
  await execaNode(packagePath('dist/src/cli/main.js'), args, { cwd });
  const specOf = (name: string) => JSON.parse(readFileSync(join(cwd, `${name}.vl.json`), 'utf8'));
  const rounded = (...values: number[]) => values.map((value) => Number(value.toFixed(1)));

  // the rates are 360 to 440 in steps of 20, and 80 to 120 in steps of 10. Their margins are 2.776 × step × √2.5 / √5
  const { rows, rules } = barsIn(specOf('leader-throughput'))[0]!;
  assert.deepEqual(
    rows.map(({ label, text, value }) => [label, text, value]),
    [
      ['No fault', '400/s', 400],
      ['backup', '25%', 100],
    ],
  );
  const errorBars = rules.filter(({ from, to }) => from !== to);
  assert.deepEqual(
    errorBars.map(({ from, to }) => rounded(from, to)),
    [
      [360.7, 439.3],
      [80.4, 119.6],
    ],
  );
  const caps = rules.filter(({ from, to }) => from === to);
  assert.deepEqual(rounded(...caps.map(({ to }) => to)), [360.7, 439.3, 80.4, 119.6]);

  const { points } = curvesIn(specOf('baseline'))[0]!;
  assert.deepEqual(
    points.map(({ load, x, y }) => rounded(load, x, y)),
    [
      [1, 100, 10],
      [4, 320, 12.5],
      [8, 400, 20],
    ],
  );
});
