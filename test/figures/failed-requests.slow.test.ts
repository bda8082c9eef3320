import assert from 'node:assert/strict';
import { test } from 'vitest';
import { figuresOf } from '../../src/figures/index.js';
import { drawFigure } from '../../src/figures/output/draw.js';
import { ratiosTable } from '../../src/format/tables/performance.js';
import { performanceText } from '../../src/format/tables/performance-text.js';
import { afterFile } from '../helpers/after-file.js';
import { cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

const bars = await openTotals(
  afterFile,
  `fault,role,throughput,failed_per_s,mean_ms
  none,,1000,0,8
  packet loss,leader,150,850,4
  packet loss,follower,990,10,8
  Partition,leader,0,1000,`,
);

const levels = await openTotals(
  afterFile,
  `fault,role,severity,throughput,failed_per_s,mean_ms
  none,,,1000,0,8
  network-delay,leader,1,900,0,9
  network-delay,leader,10,600,400,4
  network-delay,leader,100,100,0,80`,
);

const loads = await openTotals(
  afterFile,
  `fault,role,workers,throughput,failed_per_s,mean_ms
  none,,1,100,0,10
  none,,8,700,0,11
  none,,64,900,2100,5
  cpu-limit,leader,1,50,0,20
  cpu-limit,leader,8,150,850,4
  cpu-limit,leader,64,100,0,30`,
);

const DATASETS = { bars, levels, loads };

test.for([
  ['bars', 'leader-latency', '85% failed'],
  ['bars', 'leader-throughput', '85% failed'],
  ['bars', 'overview', '85% failed'],
  ['bars', 'leader-or-follower', '85% failed'],
  ['levels', 'network-delay-leader-levels', '40% failed'],
  ['loads', 'baseline', '70% failed'],
  ['loads', 'load-curve', '70% failed'],
  ['loads', 'leader-latency', '85% failed'],
] as const)('with %s, the picture, long caption and table of %s say %s', async ([dataset, name, label]) => {
  const data = DATASETS[dataset];
  const layout = await layoutAt(await specOf(data, name), name === 'overview' ? 'full' : 'column');
  assert.match(layout.texts.map(({ text }) => text).join(' '), new RegExp(label));
  assert.deepEqual(textProblems(layout), []);
  assert.match(await captionOf(data, name, 'long'), new RegExp(label));

  const figure = (await figuresOf(data)).find((candidate) => candidate.name === name);
  assert.ok(figure);
  const drawing = await drawFigure(figure, figure.query(data, {}), { skipPictures: true }, undefined, data);
  assert.ok(drawing.paperTexts?.tabular?.includes(label.replace('%', '\\%')));
});

test('a bar says how many requests failed, unless they are at most 1%', async () => {
  assert.deepEqual(cellTextsIn(await specOf(bars, 'leader-latency')), [
    ['No fault: 8 ms', 'Packet loss: 0.50×, 85% failed', 'Partition: 100% failed'],
  ]);
  assert.doesNotMatch(cellTextsIn(await specOf(bars, 'follower-latency')).join(), /failed/);
});

test('a short caption names the worst case, and counts the others', async () => {
  assert.match(
    await captionOf(bars, 'leader-latency'),
    /Of the requests, 100% failed \(Partition\), and over 1% in 1 more case\./,
  );
});

test('a level with failed requests is named below its curve', async () => {
  const { texts } = await layoutAt(await specOf(levels, 'network-delay-leader-levels'));
  assert.match(texts.map(({ text }) => text).join(' '), /Network delay, 10 ms.*: 40% failed/);
});

test('the latency table of the terminal says how many requests failed', async () => {
  const [, latencies = ''] = (await performanceText(bars)).split('Latency in ms');
  assert.match(latencies, /Packet loss, leader .* 85% failed/);
});

test('overview keeps a level that fails requests beside the slowest one', async (t) => {
  const data = await openTotals(
    t,
    `fault,role,severity,throughput,failed_per_s
    none,,,1000,0
    network-delay,leader,1,900,0
    network-delay,leader,10,600,400
    network-delay,leader,100,100,0
    network-delay,follower,100,1000,0`,
  );
  assert.deepEqual(cellTextsIn(await specOf(data, 'overview'))[0]?.slice(1, 3), [
    'Network delay, 10 ms: 60%, 40% failed',
    'Network delay, 100 ms: 10%',
  ]);
});

test('an overview without room for all faults keeps the slowest, and the one that fails most', async (t) => {
  const mild = Array.from({ length: 40 }, (_, i) => `f${i},leader,960,15\nf${i},follower,960,15`);
  const rows = ['none,,1000,0', ...mild, 'slow,leader,10,0', 'refusing,leader,1000,9000'];
  const data = await openTotals(t, ['fault,role,throughput,failed_per_s', ...rows].join('\n'));
  const cells = cellTextsIn(await specOf(data, 'overview')).join();
  assert.match(cells, /slow: 1\.0%/);
  assert.match(cells, /refusing: 100%, 90% failed/);
  assert.match(
    await captionOf(data, 'overview', 'long'),
    /over 1% in \d+ more cases.*Not drawn, for lack of room/,
  );
});

test('the table of ratios says how many requests failed', async () => {
  const rows = await ratiosTable.rows(bars);
  assert.equal(rows.find(({ fault }) => fault === 'Packet loss')?.['note'], '85% failed');
});
