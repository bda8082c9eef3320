import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { figuresOf } from '../../src/figures/index.js';
import { refuseUnused } from '../../src/figures/output/check-choices.js';
import overview from '../../src/figures/overview.js';
import { withDataset } from '../../src/open/dataset.js';
import { barsIn, cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';

const table = (followerP99: string) => `
  fault,role,throughput,mean_ms,p99_ms
  none,,1000,1,2
  backup,leader,500,2,40
  backup,follower,1000,1,${followerP99}`;

const textOf = (spec: object) => JSON.stringify(spec).replace(/\s/g, ' ');

test('the overview shows p99 latency, unless another statistic is chosen', async (t) => {
  const data = await openTotals(t, table('2'));
  assert.match(String(cellTextsIn(await specOf(data, 'overview'))[1]), /: 20×/);
  assert.match(String(cellTextsIn(await specOf(data, 'overview', { statistic: 'mean' }))[1]), /: 2\.0×/);
});

test('the overview shows mean latency if a fault lacks p99', async (t) => {
  const data = await openTotals(t, table(''));
  assert.match(String(cellTextsIn(await specOf(data, 'overview'))[1]), /: 2\.0×/);
});

test('the heading says "relative to no fault" only if there is a run without a fault', async (t) => {
  const headingOf = async (rows: string) => {
    const data = await openTotals(t, `fault,role,throughput\ncrash,leader,300\ncrash,follower,800\n${rows}`);
    return /"(Performance with a fault[^"]*)"/.exec(JSON.stringify(await specOf(data, 'overview')))?.[1];
  };
  assert.equal(await headingOf('none,,900'), 'Performance with a fault, relative to no fault');
  assert.equal(await headingOf(''), 'Performance with a fault');
});

test('a level with far worse latency stands beside that with the lowest throughput', async (t) => {
  const data = await openTotals(
    t,
    `fault,role,severity,throughput,p99_ms
    none,,,100,2
    quota,leader,1,40,4
    quota,leader,2,90,200
    quota,leader,3,60,6
    quota,follower,1,100,2`,
  );
  const [rates = []] = cellTextsIn(await specOf(data, 'overview'));
  assert.deepEqual(rates.filter((text) => /: [^1]/.test(text)).sort(), ['quota, 1: 40%', 'quota, 2: 90%']);
});

test('a system with a load of its own has a bar at the most harmful level of another system', async (t) => {
  const data = await openTotals(
    t,
    `database,fault,role,severity,workers,throughput
    A,none,,,8,100
    A,quota,leader,1,8,40
    A,quota,leader,2,8,70
    A,backup,follower,,8,90
    B,none,,,16,100
    B,quota,leader,1,16,80
    B,quota,leader,2,16,20
    B,backup,follower,,16,90`,
  );
  const texts = cellTextsIn(await specOf(data, 'overview')).map((column) => column.join());
  assert.match(String(texts[0]), /quota, 1: 40%.*quota, 2: 70%|quota, 2: 70%.*quota, 1: 40%/);
  assert.match(String(texts[1]), /quota, 1: 80%.*quota, 2: 20%|quota, 2: 20%.*quota, 1: 80%/);
});

test('the picture says that a fault was also measured at another load', async (t) => {
  const data = await openTotals(
    t,
    'fault,role,workers,throughput\nnone,,8,100\nnone,,64,100\nquota,leader,8,80\nquota,leader,64,10\nbackup,follower,8,90',
  );
  assert.match(textOf(await specOf(data, 'overview')), /Not drawn: these faults at other loads/);
});

test('a level that failed at one load names that load, and the caption says that levels are left out', async (t) => {
  const data = await openTotals(
    t,
    `fault,role,severity,workers,throughput
    none,,,8,100
    quota,leader,1,8,40
    quota,leader,2,8,90
    quota,leader,2,4,crashed
    backup,follower,,8,90`,
  );
  assert.match(String(cellTextsIn(await specOf(data, 'overview'))), /quota, 2, 4\sworkers: /);
  assert.match(await captionOf(data, 'overview', 'short'), /most harmful level/);
});

test('a fault that harms only latency is among the worst', async (t) => {
  const rows = Array.from({ length: 80 }, (_, i) => `F${i}x,leader,${i + 10},3`);
  const data = await openTotals(
    t,
    `fault,role,throughput,p99_ms\nnone,,100,2\npauses,follower,99,400\n${rows.join('\n')}`,
  );
  assert.match(String(cellTextsIn(await specOf(data, 'overview'))), /pauses: 200×/);
});

test('three systems, whose statistics are stacked, have one row for the outage of a leader crash', () =>
  withDataset(packagePath('data/shipped/three-systems'), async (data) => {
    const text = textOf(await specOf(data, 'overview', { kind: 'read' }));
    assert.equal(text.match(/All requests/g)?.length, 1);
  }));

test('a label for an absolute axis does not head a column of percentages', async (t) => {
  const data = await openTotals(t, table('2'));
  const titleWith = async (labels: Record<string, string>) =>
    barsIn(await specOf(data, 'overview', { labels }))[0]?.title;
  assert.equal(await titleWith({ 'Throughput (requests/s)': 'Goodput (ops/s)' }), 'Throughput');
  assert.equal(await titleWith({ 'Relative throughput': 'Goodput' }), 'Goodput');
});

test('a label for a text of another figure is refused', async (t) => {
  const data = await openTotals(
    t,
    'fault,role,workers,throughput,mean_ms\nnone,,1,10,1\nnone,,8,40,2\nbackup,leader,8,20,4',
  );
  const labels = { 'No fault: mean latency against throughput': 'Healthy' };
  const offer = overview.offer?.(await overview.query(data, { labels })) ?? assert.fail();
  assert.throws(() => refuseUnused({ labels }, [offer]), /mean latency against throughput/);
});

test('of 80 faults, the overview keeps the worst, names the others, and has values for all', async (t) => {
  const rows = Array.from({ length: 80 }, (_, i) => `F${i}x,${i % 2 ? 'leader' : 'follower'},${i + 1}`);
  const data = await openTotals(t, `fault,role,throughput\nnone,,100\n${rows.join('\n')}`);
  const percents = barsIn(await specOf(data, 'overview')).flatMap((column) =>
    column.rows.map(({ value = 0 }) => value),
  );
  const worst = Array.from({ length: percents.length - 1 }, (_, i) => i + 1);
  assert.deepEqual(
    percents.slice(1).sort((a, b) => a - b),
    worst,
  );
  assert.match(
    await captionOf(data, 'overview', 'long'),
    new RegExp(`lack of room: F${worst.length}x; .*F79x\\.`),
  );
  assert.equal(
    overview.numbers?.(await overview.query(data, {}))?.values['leader/f79x/throughput/ratio'],
    '80%',
  );
});

test.for([
  ['three levels of one fault', [1, 10, 100], '', 'quota-follower-levels'],
  ['two levels', [1, 10], '', 'overview'],
  ['a second fault', [1, 10, 100], 'backup,leader,,50', 'overview'],
] as const)('with %s, the first figure is the right one', async ([, levels, more, name], t) => {
  const rows = levels.map((level) => `quota,follower,${level},${900 / level}`);
  const data = await openTotals(
    t,
    `fault,role,severity,throughput\nnone,,,1000\n${rows.join('\n')}\n${more}`,
  );
  const figures = await figuresOf(data);
  assert.equal(figures.find((figure) => figure.isMain || figure.name === 'overview')?.name, name);
});

test.for(['read', 'write'])(
  'to fit two systems and ten faults, the overview keeps the harm to each %s',
  async (harmed, t) => {
    const rows = ['A', 'B'].flatMap((system) =>
      ['read', 'write'].flatMap((kind) => [
        `${system},${kind},none,,100`,
        ...[...'abcdefghij'].flatMap((fault) => [
          `${system},${kind},fault-${fault},leader,${kind === harmed ? 13 : 98}`,
          `${system},${kind},fault-${fault},follower,98`,
        ]),
      ]),
    );
    const data = await openTotals(t, ['database,kind,fault,role,throughput', ...rows].join('\n'));
    const spec = await specOf(data, 'overview');
    assert.match(String(cellTextsIn(spec)), /13%/);
    assert.match(textOf(spec), /Not drawn: \d+ faults? with less effect/);
  },
);
