import assert from 'node:assert/strict';
import { test } from 'vitest';
import { barsIn, curvesIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';

const table = (rates: readonly number[]) =>
  [
    'fault,role,trial,throughput',
    ...rates.flatMap((rate, trial) => [
      `none,,${trial},${1000 + trial}`,
      `backup,leader,${trial},${rate}`,
      `backup,follower,${trial},${rate}`,
    ]),
  ].join('\n');

test.for(['leader-throughput', 'overview'])(
  '%s draws two trials that differ widely, in place of their interval',
  async (name, t) => {
    const data = await openTotals(t, table([400, 600]));
    const spec = await specOf(data, name);
    const [column] = barsIn(spec);
    assert.deepEqual(column?.rules, []);
    const scale = name === 'overview' ? 100 / 1000.5 : 1;
    assert.deepEqual(
      column?.singles.slice(-2).map((single) => Math.round(single / scale)),
      [400, 600],
    );
    assert.match(await captionOf(data, name), /Means of 2 trials; small dots: single trials\./);
  },
);

test.for([
  ['three trials that agree', [499, 500, 501]],
  ['five trials that differ widely', [100, 300, 500, 700, 900]],
] as const)('%s keep their interval', async ([, rates], t) => {
  const data = await openTotals(t, table(rates));
  const [column] = barsIn(await specOf(data, 'leader-throughput'));
  assert.ok(column?.rows.every(({ high }) => high));
  assert.deepEqual(column?.singles, []);
  assert.match(await captionOf(data, 'leader-throughput'), /95% confidence intervals\.$/);
});

const loads = (readWorkers: readonly number[]) =>
  [
    'kind,workers,throughput,mean_ms',
    ...readWorkers.map((workers) => `read,${workers},${1000 * workers},1`),
    'write,1,300,3',
    'write,4,400,10',
  ].join('\n');

test('baseline quotes an operation type with two points, if the other has a curve', async (t) => {
  const spec = await specOf(await openTotals(t, loads([1, 2, 4])), 'baseline');
  assert.deepEqual(
    curvesIn(spec).map(({ x }) => x.title),
    ['Throughput (reads/s)'],
  );
  const lines = [...JSON.stringify(spec).matchAll(/"text":"([^"]*)"/g)].map(([, text]) => text);
  assert.match(
    lines.join(' ').replace(/\s/g, ' '),
    /Writes: 300\/s and 3 ms at 1 worker; 400\/s and 10 ms at 4 workers\./,
  );
});

test('baseline keeps both panels if neither operation type has more than two points', async (t) => {
  assert.equal(curvesIn(await specOf(await openTotals(t, loads([1, 4])), 'baseline')).length, 2);
});
