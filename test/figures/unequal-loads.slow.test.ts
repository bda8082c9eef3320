import assert from 'node:assert/strict';
import { test } from 'vitest';
import { mainFigureNames } from '../../src/figures/output/main-figure.js';
import { openingOf } from '../../src/format/findings/opening.js';
import { afterFile } from '../helpers/after-file.js';
import { curvesIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';
import { drawScene } from '../helpers/figures/scene.js';

const sweeps = await openTotals(
  afterFile,
  `database,fault,target_role,offered_per_s,throughput_per_s,failed_per_s,mean_ms
  Alder,none,,500,500,0,20
  Alder,none,,1000,900,0,160
  Alder,crash,follower,500,450,0,40
  Alder,crash,follower,900,720,180,320
  Birch,none,,4000,4000,0,20
  Birch,none,,12000,9000,0,160
  Birch,crash,follower,1800,1800,0,40
  Birch,crash,follower,3600,3600,0,50`,
);

const HEADER = 'fault,target_role,offered_per_s,throughput_per_s';

test('each system has a panel of latency against throughput, whose legend compares the peaks', async () => {
  const [alder, birch] = curvesIn(await specOf(sweeps, 'follower-latency'));
  assert.deepEqual(
    alder?.points.map(({ x, y }) => `${x}/s ${y} ms`),
    ['500/s 20 ms', '900/s 160 ms', '450/s 40 ms', '720/s 320 ms'],
  );
  assert.match(alder.texts.join(' '), /No fault: peak 900\/s Crash: peak 720\/s, 80%/);
  assert.match(birch?.texts.join(' ') ?? '', /not saturated at 3,600\/s, at least 40%/);
});

test('a point with failed requests says so', async () => {
  const [alder] = curvesIn(await specOf(sweeps, 'follower-latency'));
  assert.ok(alder?.texts.includes('20% failed'));
  assert.match(await captionOf(sweeps, 'follower-latency'), /20% failed/);
});

test('the opening compares the peaks, and the CSV file of the main figure has every point', async () => {
  assert.match(
    (await openingOf(sweeps)).text,
    /\(crash\) leaves 80% of the peak throughput in Alder \(one trial\)[.;]/,
  );
  const figure = await drawScene(sweeps, 'follower-latency');
  assert.ok((await mainFigureNames(sweeps)).slice(0, 2).includes('follower-latency'));
  assert.equal(new Set(figure?.csv.map((row) => row['configuration'])).size, 8);
});

test('without a latency, throughput is plotted against the load', async (t) => {
  const data = await openTotals(
    t,
    `${HEADER}\nnone,,500,500\nnone,,1000,1000\ncrash,follower,450,450\ncrash,follower,900,600`,
  );
  const [panel] = curvesIn(await specOf(data, 'follower-throughput'));
  assert.deepEqual(
    panel?.points.map(({ x, y }) => `${y} of ${x}`),
    ['500 of 500', '1000 of 1000', '450 of 450', '600 of 900'],
  );
  assert.match(await captionOf(data, 'follower-throughput', 'long'), /peak 600\/s, at most 60%/);
});

test('two curves that serve every load have no ratio', async (t) => {
  const data = await openTotals(
    t,
    `${HEADER}\nnone,,500,500\nnone,,1000,1000\ncrash,follower,450,450\ncrash,follower,900,900`,
  );
  assert.match(await captionOf(data, 'follower-throughput', 'long'), /Crash: not saturated at 900\/s\./);
});

test('a sweep with equal loads is compared load by load', async (t) => {
  const data = await openTotals(
    t,
    `${HEADER}\nnone,,500,500\nnone,,1000,900\ncrash,follower,500,450\ncrash,follower,1000,600`,
  );
  assert.doesNotMatch(await captionOf(data, 'follower-throughput', 'long'), /peak/);
});

test('overview does not call unmeasured what was measured at other loads', async () => {
  const spec = JSON.stringify(await specOf(sweeps, 'overview'));
  assert.match(spec, /"at other loads"/);
  assert.doesNotMatch(spec, /not measured/);
});

test('overview still says that a system never had a fault', async (t) => {
  const data = await openTotals(
    t,
    `database,${HEADER}
    Alder,none,,500,500
    Alder,crash,follower,500,400
    Alder,pause,leader,500,100
    Birch,none,,500,500
    Birch,none,,900,900
    Birch,pause,leader,500,200`,
  );
  const spec = JSON.stringify(await specOf(data, 'overview'));
  assert.match(spec, /not measured/);
  assert.doesNotMatch(spec, /"at other loads"/);
});
