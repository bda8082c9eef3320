import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { assertTells } from '../../../test/helpers/facts.js';
import { barsIn } from '../../../test/helpers/figures/drawn-marks.js';
import { captionOf, specOf } from '../../../test/helpers/figures/five-plots.js';
import { layoutAt, textLayoutOf, textProblems } from '../../../test/helpers/figures/text-boxes.js';
import { tickLabelsIn } from '../../../test/helpers/figures/tick-labels.js';
import { packagePath } from '../../common/paths.js';
import type { FigureOptions } from '../../figures/parts/figure.js';
import { openDataset } from './data.js';

const data = await openDataset(packagePath('data/shipped/2022'));
afterAll(() => data.close());

const rowsOf = async (name: string, options: FigureOptions) =>
  barsIn(await specOf(data, name, options)).at(-1)!.rows;
const labelsOf = async (name: string, options: FigureOptions) =>
  (await rowsOf(name, options)).map(({ label }) => label);

async function meanOf(column: string, where: string): Promise<number> {
  const [row] = await data.query<{ mean: number }>(
    `SELECT avg(${column}) AS mean FROM performance WHERE ${where}`,
  );
  return row!.mean;
}
const TWO_HOGS = "fault = 'cpu-contention' AND severity = 2";

test.for(['mean', 'p50', 'p99'] as const)('a bar is the %s of the chosen level', async (statistic) => {
  const expected = await meanOf(`${statistic}_ms`, TWO_HOGS);
  for (const name of ['leader-latency', 'cpu-levels']) {
    const [, bar] = await rowsOf(name, { statistic, faults: ['cpu-contention:2'] });
    assert.equal(bar?.value?.toPrecision(4), expected.toPrecision(4));
  }
});

test('shares are percentages of the baseline', async () => {
  // the hogs ran for 20 s, and the baseline for 45 s
  const [row] = await data.query<{ mean: number }>(
    `SELECT avg(served / s.seconds) AS mean FROM service_levels s JOIN performance USING (run_id, kind)
     WHERE from_s = 0 AND to_s = 20 AND setting IN (SELECT baseline FROM performance WHERE ${TWO_HOGS})`,
  );
  const baseline = row!.mean;
  const percent = (100 * (await meanOf('throughput_per_s', TWO_HOGS))) / baseline;
  const rows = await rowsOf('leader-throughput', { shares: true, faults: ['cpu-contention:2'] });
  assert.deepEqual(
    rows.map(({ value }) => value?.toFixed(2)),
    ['100.00', percent.toFixed(2)],
  );
});

test('faults stand in the chosen order, by name or by label', async () => {
  const faults = ['Host failure', 'CPU contention, 2 CPU hogs', 'memory-limit:50', 'cpu-contention'];
  assert.deepEqual(await labelsOf('leader-throughput', { faults }), [
    'No fault',
    '2 CPU hogs (whole host)',
    'Memory limit, 50 MB',
    '1 CPU hog (whole host)',
    '3 CPU hogs (whole host)',
  ]);
  assertTells(JSON.stringify(await specOf(data, 'leader-throughput', { faults })), 'Host failure: down for');
});

// overview draws only the most harmful level, and relative latencies, which a label in ms does not rename
test.for([
  ['overview', 'p99 latency (ms)', />2 CPU hogs(?!.*Wait)/s],
  ['leader-latency', 'Mean latency (ms)', />Busy<.*>Wait</s],
] as const)('%s takes labels for a level and an axis', async ([name, axis, expected]) => {
  const labels = {
    'CPU contention, 3 CPU hogs': 'Busy',
    [axis]: 'Wait',
  };
  assert.match((await data.figure(name, { labels })).svg, expected);
});

test('labels reach the picture and the caption', async () => {
  const labels = { 'No fault': 'Healthy', 'cpu-contention': 'Busy', dqlite: 'Ours' };
  assert.deepEqual((await labelsOf('leader-latency', { labels })).slice(0, 2), [
    'Healthy',
    'Busy, 1 CPU hog',
  ]);
  for (const name of ['overview', 'cpu-levels'])
    for (const text of [
      JSON.stringify(await specOf(data, name, { labels })),
      await captionOf(data, name, 'long', { labels }),
    ]) {
      for (const label of Object.values(labels)) assertTells(text, label);
      assert.doesNotMatch(text, /CPU contention|dqlite/);
    }
});

test('on a log axis, each bar is a dot inside the picture', async () => {
  const { points = [], width } = await layoutAt(
    await specOf(data, 'leader-throughput', { faults: ['cpu-contention'], scale: 'log' }),
  );
  assert.equal(points.filter(({ left, right }) => left > 0 && right < width).length, 4);
});

test('without its title and notes, a plot leaves them to the caption', async () => {
  const options = { withoutTitle: true, withoutNotes: true };
  assertTells(JSON.stringify(await specOf(data, 'leader-latency')), '9 workers', 'on the leader');
  assert.doesNotMatch(
    JSON.stringify(await specOf(data, 'leader-latency', options)),
    /9 workers|on the leader/,
  );
  assertTells(
    await captionOf(data, 'leader-latency', 'short', options),
    'on the leader',
    '9 workers',
    '95% confidence',
  );
});

test.for<[string, object, RegExp]>([
  ['leader-latency', { kind: 'write' }, /There are: read.*data\/shipped\/study/],
  ['baseline', { kind: 'write' }, /There are: read/],
  ['leader-latency', { statistic: 'p75' }, /mean, p50, p90, p95, p99, p99\.9/],
  ['leader-latency', { statistics: 'p99' }, /did you mean statistic\?/],
  ['leader-latency', { faults: ['memory-limit', 'flood'] }, /unknown fault: flood.*2.CPU.hogs/s],
  ['leader-latency', { faults: ['cpu-contention:7'] }, /cpu-contention:7.*2.CPU.hogs/s],
  ['leader-latency', { labels: { Today: 'Now' } }, /unknown label: Today.*No fault.*dqlite/s],
  ['leader-throughput', { statistic: 'p99' }, /statistic changes none.*latency/s],
  ['baseline', { xRange: [5, 1] }, /the smaller first/],
  ['errors', { scale: 'log' }, /scale changes none/],
])('%s refuses %j', async ([name, options, message]) => {
  await assert.rejects(data.figure(name, options), message);
});

test.for([
  ['overview', { width: 'full' }],
  ['overview', { width: 'column' }],
  ['overview', { width: 'full', scale: 'log' }],
  ['baseline', { width: '70mm' }],
  ['leader-throughput', { width: '70mm' }],
  ['memory-levels', { width: 'column' }],
] as const)('%s with %j has three readable ticks on each axis', async ([name, options]) => {
  const { svg, spec } = await data.figure(name, options);
  const axes = tickLabelsIn(svg);
  assert.ok(axes.length >= 1);
  assert.deepEqual(
    axes.filter(({ length }) => length < 3),
    [],
  );
  assert.deepEqual(textProblems(await textLayoutOf(spec)), []);
});

test('with letters of 10 pt, a plot fits a column', async () => {
  const { svg } = await data.figure('leader-latency', { width: 'column', fontSize: 10 });
  assert.match(svg, /^<svg[^>]* width="320".*>dqlite/s);
});
