// How the plots of faults treat baselines that are missing, unhealthy or several.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { barsIn, cellTextsIn, curvesIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';
import { mainFigure } from '../helpers/figures/main-figure.js';

test('a failed run of the baseline does not make the baseline the main figure', async (context) => {
  const data = await openTotals(
    context,
    `fault,role,throughput
    none,,100
    none,,102
    none,,crashed
    backup,leader,20`,
  );
  assert.equal((await mainFigure(data)).name, 'leader-throughput');
});

test('several faults without a baseline say so once', async (context) => {
  const data = await openTotals(context, 'fault,role,throughput\nbackup,leader,20\nscan,leader,30');
  const spec = await specOf(data, 'leader-throughput');
  assert.deepEqual(cellTextsIn(spec), [['backup: 20/s', 'scan: 30/s']]);
  assert.match(JSON.stringify(spec), /Without a baseline/);
  assert.doesNotMatch(await captionOf(data, 'leader-throughput'), /compared with no fault/);
});

test('a gap parts a baseline from the bars of the baseline above it', async (context) => {
  const rows = ['A,1', 'A,8', 'B,1', 'B,8'].flatMap((setup) =>
    ['none,,100', 'backup,leader,50', 'backup,follower,70'].map((run) => `${setup},${run}`),
  );
  const data = await openTotals(context, ['system,batch,fault,role,throughput', ...rows].join('\n'));
  const bars = barsIn(await specOf(data, 'overview'))[0]?.rows ?? [];
  assert.match(bars[3]?.label ?? '', /^No fault/);
  const [, , above = 0, baseline = 0, below = 0] = bars.map(({ dy }) => dy);
  // a heading stands between the baseline and its first bar
  assert.ok(baseline - above > 0.75 * (below - baseline));
});

test('two sweeps of one system are two curves with their own labels', async (context) => {
  const data = await openTotals(
    context,
    `scenario,fault,workers,throughput
    monday,none,1,100
    monday,none,8,400
    friday,none,1,80
    friday,none,8,300`,
  );
  const points = curvesIn(await specOf(data, 'load-curve')).flatMap((panel) => panel.points);
  const labelOf = (throughput: number) => points.find(({ y }) => y === throughput)?.label;
  assert.equal(labelOf(100), labelOf(400));
  assert.notEqual(labelOf(100), labelOf(80));
});
