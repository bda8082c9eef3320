import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../tools/testing/after-file.js';
import { curvesIn } from '../tools/testing/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../tools/testing/five-plots.js';
import faultCurves from './fault-curves.js';
import { figuresOf } from './index.js';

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
  const [alder, birch] = curvesIn(await specOf(sweeps, 'fault-curves'));
  assert.deepEqual(
    alder?.points.map(({ x, y }) => `${x}/s ${y} ms`),
    ['500/s 20 ms', '900/s 160 ms', '450/s 40 ms', '720/s 320 ms'],
  );
  assert.match(alder.texts.join(' '), /No fault: peak 900\/s Crash on a follower: peak 720\/s, 80%/);
  assert.match(birch?.texts.join(' ') ?? '', /not saturated at 3,600\/s, at least 40%/);
});

test('a point with failed requests says so', async () => {
  const [alder] = curvesIn(await specOf(sweeps, 'fault-curves'));
  assert.ok(alder?.texts.includes('20% failed'));
  assert.match(await captionOf(sweeps, 'fault-curves'), /20% failed/);
  const numbers = faultCurves.numbers?.(await faultCurves.query(sweeps, {}));
  assert.match(JSON.stringify(numbers?.table), /20% failed/);
});

test('a paper can quote the ratio of saturated curves only, and the CSV file has every point', async () => {
  const plot = await faultCurves.query(sweeps, {});
  const values = Object.entries(faultCurves.numbers?.(plot)?.values ?? {});
  assert.deepEqual(
    values.filter(([key]) => key.endsWith('/ratio')),
    [['alder/follower/crash/throughput/ratio', '80%']],
  );
  const lines = faultCurves.tables?.(plot)['csv']?.trim().split('\n') ?? [];
  assert.equal(lines.length, 1 + 8);
  assert.match(lines[4] ?? '', /,request,900,1,720,,,320,,,0\.2,0\.8,,,true$/);
});

test('without a latency, throughput is plotted against the load', async (t) => {
  const data = await openTotals(
    t,
    `${HEADER}\nnone,,500,500\nnone,,1000,1000\ncrash,follower,450,450\ncrash,follower,900,600`,
  );
  const [panel] = curvesIn(await specOf(data, 'fault-curves'));
  assert.deepEqual(
    panel?.points.map(({ x, y }) => `${y} of ${x}`),
    ['500 of 500', '1000 of 1000', '450 of 450', '600 of 900'],
  );
  assert.match(await captionOf(data, 'fault-curves', 'long'), /peak 600\/s, at most 60%/);
});

test('two curves that serve every load have no ratio', async (t) => {
  const data = await openTotals(
    t,
    `${HEADER}\nnone,,500,500\nnone,,1000,1000\ncrash,follower,450,450\ncrash,follower,900,900`,
  );
  assert.match(await captionOf(data, 'fault-curves', 'long'), /follower: not saturated at 900\/s\./);
});

test('a sweep with equal loads has no such figure', async (t) => {
  const data = await openTotals(
    t,
    `${HEADER}\nnone,,500,500\nnone,,1000,900\ncrash,follower,500,450\ncrash,follower,1000,600`,
  );
  assert.ok(!(await figuresOf(data)).includes(faultCurves));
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
