// These tables are so regular that each drawn number can be worked out by hand.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { renderSpec } from '../../src/figures/render/render.js';
import { afterFile } from '../helpers/after-file.js';
import { assertTells } from '../helpers/facts.js';
import { barsIn, cellTextsIn, curvesIn, notesIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';

const fourDigits = (...values: (number | undefined)[]) =>
  values.map((value) => Number(value?.toPrecision(4)));

/** Three blocks. Trials that lie d apart have the interval ± 2.484 d: Student's t is 4.303, divided by √3. */
const trials = (configuration: string, rate: number, rateStep: number, ms: number, msStep: number) =>
  [-1, 0, 1]
    .flatMap((i) => [
      `${configuration},${i + 2},read,${rate + i * rateStep},${ms + i * msStep}`,
      `${configuration},${i + 2},write,${(rate + i * rateStep) / 10},${5 * (ms + i * msStep)}`,
    ])
    .join('\n');

const oneSystem = await openTotals(
  afterFile,
  `fault,target_role,workers,block,kind,throughput,mean_ms
  ${trials('none,,8', 100, 10, 2, 0.1)}
  ${trials('none,,2', 40, 2, 1, 0.1)}
  ${trials('Backup,leader,8', 50, 4, 2.5, 0.2)}
  ${trials('Scan,leader,8', 80, 8, 3.1, 0.2)}
  ${trials('Backup,follower,8', 95, 2, 100, 6)}`,
);

test('each bar of a fault is labelled with its ratio to the baseline', async () => {
  const spec = await specOf(oneSystem, 'leader-throughput');
  assert.deepEqual(cellTextsIn(spec), [
    ['No fault: 100/s', 'Backup: 50%', 'Scan: 80%'],
    ['No fault: 10/s', 'Backup: 50%', 'Scan: 80%'],
  ]);
});

test('the bars of a single system are on an absolute axis', async () => {
  const spec = await specOf(oneSystem, 'leader-throughput');
  const [, writes] = barsIn(spec);
  assert.deepEqual(
    writes?.rows.map(({ value }) => value),
    [10, 5, 8],
  );
  assert.deepEqual([writes?.axis.title, writes?.axis.domain?.[0]], ['Throughput (writes/s)', 0]);
});

test('on an absolute axis, an error bar is the confidence interval of the mean', async () => {
  const [reads] = barsIn(await specOf(oneSystem, 'leader-throughput', { faults: ['Backup'] }));
  assert.deepEqual(
    reads?.rows.map(({ low, high }) => fourDigits(low, high)),
    [
      [75.16, 124.8],
      [40.06, 59.94],
    ],
  );
});

test('on a relative axis, an error bar is the paired confidence interval of the ratio', async () => {
  const [reads] = barsIn(
    await specOf(oneSystem, 'leader-throughput', { faults: ['Backup'], kind: 'read', shares: true }),
  );
  // the trials lie 1, 0 and -1 reads/s from half of their baseline
  assert.deepEqual(fourDigits(...reads!.rules.map(({ to }) => to)), [52.48, 47.52, 52.48]);
});

test('the option `shares` puts reads and writes on one relative axis', async () => {
  const columns = barsIn(await specOf(oneSystem, 'leader-latency', { shares: true }));
  assert.deepEqual(
    columns.map(({ rows }) => rows.map(({ value }) => value)),
    [[1, 1.25, 1.55, 1, 1.25, 1.55]],
  );
});

test('latencies far above the baseline get a logarithmic axis', async () => {
  const [reads] = barsIn(await specOf(oneSystem, 'follower-latency'));
  assert.deepEqual([reads?.axis.type, reads?.axis.title], ['log', 'Mean latency (ms), log scale']);
});

test('an error bar that extends beyond the axis has no caps', async (t) => {
  const lines = [1, 2, 5, 9, 900].flatMap((ms, trial) => [
    `none,,${trial},2`,
    `Backup,follower,${trial},${ms}`,
  ]);
  const data = await openTotals(t, ['fault,role,trial,mean_ms', ...lines].join('\n'));
  const [reads] = barsIn(await specOf(data, 'follower-latency'));
  const belowBaseline = reads?.rules.filter(({ row }) => row > (reads.rows[0]?.dy ?? 0) + 6);
  assert.equal(belowBaseline?.length, 1);
});

test('a caption summarizes the experiment with its largest effect', async () => {
  assertTells(
    await captionOf(oneSystem, 'leader-throughput', 'long'),
    'Throughput',
    '8 workers',
    '3 trials',
    '95% confidence',
    'Backup',
    '50%',
  );
  assertTells(await captionOf(oneSystem, 'leader-latency', 'long'), 'Scan', 'latency is 1.55×');
});

test('a caption claims only what the confidence intervals support', async () => {
  assert.match(
    await captionOf(oneSystem, 'follower-throughput', 'long'),
    /No throughput differs significantly/,
  );
  assert.match(await captionOf(oneSystem, 'baseline', 'long'), /intervals\.$/);
  assert.match(await captionOf(twoSystems, 'leader-throughput', 'short'), /no error bars\.$/);
});

test('the user can set the scale and range of an axis', async () => {
  const [bars] = barsIn(await specOf(oneSystem, 'leader-throughput', { xRange: [0, 500] }));
  assert.deepEqual(bars?.axis.domain, [0, 500]);
  const [curve] = curvesIn(await specOf(oneSystem, 'baseline', { scale: 'log', yRange: [0.1, 1.5] }));
  assert.deepEqual([curve?.y.type, curve?.y.domain], ['log', [0.1, 1.5]]);
});

test('a plot reports the points beyond the chosen range', async () => {
  const [curve] = curvesIn(await specOf(oneSystem, 'baseline', { scale: 'log', yRange: [0.1, 1.5] }));
  assert.match(curve!.texts.join(' '), /1 point beyond the axes/);
});

const twoSystems = await openTotals(
  afterFile,
  `database,fault,role,severity,workers,throughput,mean_ms
  A,none,,,8,100,2
  A,none,,,2,40,1
  A,Quota,follower,0.05,8,10,8
  A,Quota,follower,0.5,8,90,3
  A,Quota,leader,0.5,8,50,4
  A,Scan,leader,,3,30,1
  A,Backup,node,,8,0,
  B,none,,,8,400,1
  B,Quota,leader,0.5,8,80,5`,
);

test('a plot shows every level, from mild to severe', async () => {
  for (const name of ['follower-throughput', 'quota-follower-levels'])
    assert.deepEqual(cellTextsIn(await specOf(twoSystems, name)), [
      ['No fault: 100/s', 'Quota, 0.5: 90%', 'Quota, 0.05: 10%'],
    ]);
});

test('systems share their rows and axes, each relative to its own baseline', async () => {
  const spec = await specOf(twoSystems, 'leader-throughput');
  assert.deepEqual(cellTextsIn(spec), [
    ['No fault: 100/s', 'Quota, 0.5: 50%', 'Scan: 30/s, no baseline'],
    ['No fault: 400/s', 'Quota, 0.5: 20%', 'Scan: not measured'],
  ]);
  const [a, b] = barsIn(spec);
  assert.deepEqual([a?.axis, b?.rows[1]?.value], [b?.axis, 20]);
});

test('leader and follower are compared at the same level of the same system', async () => {
  assert.deepEqual(cellTextsIn(await specOf(twoSystems, 'leader-or-follower')), [
    ['Leader: 50%', 'Follower: 90%'],
  ]);
  assert.match(JSON.stringify(await specOf(twoSystems, 'leader-or-follower')), /Quota, 0\.5/);
});

test('a throughput of 0 is a bar, but on a logarithmic axis only a text', async () => {
  const lastOn = async (scale: 'log' | 'linear') =>
    barsIn(await specOf(twoSystems, 'node-throughput', { scale }))[0]?.rows.at(-1);
  assert.deepEqual(
    [(await lastOn('linear'))?.value, (await lastOn('log'))?.value, (await lastOn('log'))?.text],
    [0, undefined, '0%'],
  );
});

const TWO_LOADS = `fault,role,workers,throughput,mean_ms
  none,,1,100,1
  none,,8,400,2
  crash,leader,1,90,3
  crash,leader,8,50,9
  Backup,follower,1,50,2
  Scan,follower,8,100,2`;

test('a fault at several loads is a bar at one load, and a curve beside its baseline in load-curve', async (t) => {
  const data = await openTotals(t, TWO_LOADS);
  const bars = await specOf(data, 'leader-throughput');
  assert.deepEqual(cellTextsIn(bars), [['No fault: 400/s', 'Crash: 13%']]);
  assert.match(JSON.stringify(bars), /At 8\sworkers\. The figure load-curve has the other loads/);
  const panel = curvesIn(await specOf(data, 'load-curve')).find(({ texts }) => /Crash/.test(texts.join()));
  assert.deepEqual(
    panel?.points.map(({ label, x, y }) => `${label} ${x} ${y}`),
    ['No fault 1 100', 'No fault 8 400', 'With the fault 1 90', 'With the fault 8 50'],
  );
});

test('a load at which a fault does far more harm keeps its bar', async (t) => {
  const data = await openTotals(t, TWO_LOADS.replace('leader,1,90', 'leader,1,2'));
  assert.match(cellTextsIn(await specOf(data, 'leader-throughput')).join(), /Crash: 2.0%.*Crash: 13%/);
});

test('a fault that is harmless at the drawn load keeps the load at which it hurts', async (t) => {
  const rows = [
    'none,,1,100',
    'none,,8,400',
    'Hog,leader,1,10',
    'Hog,leader,8,40',
    'Scan,leader,1,55',
    'Scan,leader,8,392',
  ];
  const data = await openTotals(t, ['fault,role,workers,ops_per_sec', ...rows].join('\n'));
  assert.match(cellTextsIn(await specOf(data, 'leader-throughput')).join(), /Scan: 98%.*Scan: 55%/);
});

test('the load that the opening names keeps its bar, if that is clearly the worst', async (t) => {
  const data = await openTotals(t, TWO_LOADS.replace('leader,1,90', 'leader,1,8'));
  assert.match(cellTextsIn(await specOf(data, 'leader-throughput')).join(), /Crash: 8.0%.*Crash: 13%/);
});

test('a fault at one load is listed below the baseline of that load', async (t) => {
  const data = await openTotals(t, TWO_LOADS);
  assert.deepEqual(cellTextsIn(await specOf(data, 'follower-throughput')), [
    ['No fault, 1 worker: 100/s', 'Backup: 50%', 'No fault, 8 workers: 400/s', 'Scan: 25%'],
  ]);
});

test('a system with one baseline shares the rows of its load with a system that has two', async (t) => {
  const rows = TWO_LOADS.replace(/\n +/g, '\nA,').replace('fault', 'database,fault');
  const data = await openTotals(t, `${rows}\nB,none,,8,800,1\nB,Scan,follower,8,400,2`);
  assert.deepEqual(cellTextsIn(await specOf(data, 'follower-throughput'))[1]?.slice(0, 2), [
    'No fault, 8 workers: 800/s',
    'Scan: 50%',
  ]);
});

const MEDIANS_BY_VARIANT = `variant,workers,fault,role,p50_ms
  3 nodes,8,none,,2
  3 nodes,8,$strong,leader,4
  5 nodes,8,none,,3
  5 nodes,8,$strong,leader,9`;

test('variants at one load get a bar each', async (t) => {
  const data = await openTotals(t, MEDIANS_BY_VARIANT);
  assert.deepEqual(cellTextsIn(await specOf(data, 'baseline')), [['3 nodes: 2 ms', '5 nodes: 3 ms']]);
});

test('a table of medians gives only the latency plots', async (t) => {
  const data = await openTotals(t, MEDIANS_BY_VARIANT);
  const { spec } = await renderSpec(await specOf(data, 'leader-latency'));
  assert.deepEqual(cellTextsIn(spec), [
    ['No fault, 3 nodes: 2 ms', '$strong: 2.0×', 'No fault, 5 nodes: 3 ms', '$strong: 3.0×'],
  ]);
  await assert.rejects(specOf(data, 'leader-throughput'), /no throughput/);
});

test('a user’s faults without a baseline are drawn on an absolute axis', async (t) => {
  const data = await openTotals(t, 'fault,role,throughput\nBackup,leader,50\nScan,leader,80');
  assert.deepEqual(
    barsIn(await specOf(data, 'leader-throughput'))[0]?.rows.map(({ value }) => value),
    [50, 80],
  );
});

test('the overview shows a mild level that does more harm, but the hardest level of a harmless fault', async (t) => {
  const data = await openTotals(
    t,
    `fault,role,severity,throughput,p99_ms
    none,,,100,2
    network-delay,leader,10,95,200
    network-delay,leader,2000,90,1
    network-delay,follower,10,98,2
    network-delay,follower,2000,99,2`,
  );
  assert.deepEqual(cellTextsIn(await specOf(data, 'overview'))[0], [
    'No fault: 100/s',
    'Network delay, 10 ms: 95%',
    'Network delay, 2,000 ms: 99%',
  ]);
});

test('a caption reports only an effect that is larger than the control’s', async (t) => {
  const data = await openTotals(
    t,
    `fault,target_role,block,kind,throughput,mean_ms
    ${trials('none,', 100, 1, 2, 0.1)}
    ${trials('healthy-control,', 110, 1, 2, 0.1)}
    ${trials('Scan,follower', 95, 1, 2, 0.1)}
    ${trials('Scan,leader', 80, 1, 2, 0.1)}`,
  );
  assertTells(await captionOf(data, 'leader-throughput', 'long'), 'Scan', 'of the baseline');
  for (const options of [{}, { faults: ['Scan'] }])
    assertTells(
      await captionOf(data, 'follower-throughput', 'long', options),
      'No change',
      'larger than the control’s',
    );
});

test('a caption says which system has how many trials', async (t) => {
  const rows = ['A', 'A', 'A', 'B', 'B'].map(
    (system, i) => `${system},none,,${100 + i}\n${system},Scan,leader,${50 + i}`,
  );
  const data = await openTotals(t, `database,fault,role,throughput\n${rows.join('\n')}`);
  assertTells(await captionOf(data, 'leader-throughput'), '3 for A', '2 for B');
});

test('a line of notes that is too long drops the names that the columns already show', async () => {
  const labels = { A: 'The present release of our store', B: 'The next release of our store' };
  assert.equal(
    notesIn(await specOf(twoSystems, 'leader-throughput', { labels })),
    '3 to 8 workers. One trial each.',
  );
});

test('each role has the same colour in every plot', async () => {
  const coloursOf = async (name: string) => [
    ...new Set(JSON.stringify(await specOf(twoSystems, name)).match(/\$(leader|measured|node)/g)),
  ];
  assert.deepEqual(await coloursOf('leader-latency'), ['$leader']);
  assert.deepEqual(await coloursOf('follower-latency'), ['$measured']);
  assert.deepEqual(await coloursOf('overview'), ['$leader', '$measured', '$node']);
});

test('a palette’s `measured` colours the leader’s bars, unless they stand beside a follower’s', async () => {
  const countOwnBars = async (name: string) => {
    const { svg } = await renderSpec(await specOf(twoSystems, name), { palette: { measured: '#123456' } });
    return svg.match(/fill="#123456"/g)?.length;
  };
  assert.equal(await countOwnBars('leader-throughput'), 2);
  assert.equal(await countOwnBars('leader-or-follower'), 1);
});

test('a bar says so if only some of its trials have its statistic', async (t) => {
  const data = await openTotals(
    t,
    'fault,role,throughput,mean_ms\nnone,,100,2\nScan,leader,50,4\nScan,leader,52,',
  );
  assert.deepEqual(cellTextsIn(await specOf(data, 'leader-latency')), [
    ['No fault: 2 ms', 'Scan: 2.0×, 1 of 2 trials'],
  ]);
});

test('a caption names another fault before a network delay, whose cost follows from the setup', async (t) => {
  const data = await openTotals(
    t,
    `fault,target_role,block,kind,throughput,mean_ms
    ${trials('none,', 100, 1, 2, 0.1)}
    ${trials('network-delay,leader', 5, 0.1, 2, 0.1)}
    ${trials('cpu-limit,leader', 20, 0.1, 2, 0.1)}`,
  );
  assertTells(
    await captionOf(data, 'leader-throughput', 'long'),
    'CPU limit',
    '20.0%',
    'Network delay',
    '5.0%',
  );
});
