// The campaigns here are so regular that each drawn number can be worked out by hand.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { afterFile } from '../tools/testing/after-file.js';
import { axisOf, marksIn, notesIn, panelsIn } from '../tools/testing/drawn-marks.js';
import { assertTells } from '../tools/testing/facts.js';
import { barsIn, captionOf, specOf } from '../tools/testing/five-plots.js';
import type { MadeUpLoad } from '../tools/testing/made-up-client.js';
import type { Cleanup } from '../tools/testing/made-up-runs.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import { figuresOf } from './index.js';
import type { Queryable } from './parts/figure.js';

type Run = NonNullable<MadeUpLoad['run']>;

const NO_FAULT: Run = { scenario: 'baseline' };
const on = (target_role: 'leader' | 'follower', fault: string, more: Run = {}): Run => ({
  scenario: `${fault}-${target_role}`,
  fault,
  target_role,
  inject_at_s: 0,
  fault_confirmed: true,
  ...more,
});

/** A run with so many reads a second, and as many writes, which take five times as long as a read. */
const reads = (perS: number, ms = 1): MadeUpLoad => ({ perS: 2 * perS, writeMs: 5 * ms });

/** Opens a campaign of closed loops. Each configuration is followed by its trials, one for each block. */
function openTrials(t: Cleanup, ...configurations: [Run, ...MadeUpLoad[]][]) {
  const runs = configurations.flatMap(([run, ...trials], n) =>
    trials.map((load, i) => [
      `block-${i + 1}-run-${n}`,
      { arrivals: 'closed', durationS: 4, ...load, run: { trial: i + 1, block: i + 1, ...run, ...load.run } },
    ]),
  );
  return openDatasetOfLoads(t, Object.fromEntries(runs));
}

/** Three trials that lie d apart have the interval ± 2.484 d: Student's t for two degrees of freedom is 4.303, divided by √3. */
const threeTrials = await openTrials(
  afterFile,
  [NO_FAULT, reads(90, 1.9), reads(100, 2), reads(110, 2.1)],
  [{ ...NO_FAULT, workers: 2 }, reads(38, 0.9), reads(40, 1), reads(42, 1.1)],
  [on('leader', 'Backup'), reads(46, 2.3), reads(50, 2.5), reads(54, 2.7)],
  [on('leader', 'Scan'), reads(72, 2.9), reads(80, 3.1), reads(88, 3.3)],
  [on('follower', 'Backup'), reads(80, 40), reads(100, 100), reads(120, 160)],
  [on('follower', 'Scan'), reads(45, 2), reads(50, 2)],
);

function assertWithin(value: number, least: number, most: number): void {
  assert.ok(least < value && value < most, `${value} is not between ${least} and ${most}`);
}

test('a bar begins at 0 and ends at the mean, and a line on it spans the 95 % interval', async () => {
  const spec = await specOf(threeTrials, 'leader-throughput');
  const [panel] = panelsIn(spec);
  assert.deepEqual(marksIn(panel, 'bar', 'y', 'x'), [
    ['No fault', 100],
    ['Backup', 50],
    ['Scan', 80],
  ]);
  assert.deepEqual(marksIn(panel, 'rule', 'y', 'x', 'x2'), [
    ['No fault', 75.16, 124.8],
    ['Backup', 40.06, 59.94],
    ['Scan', 60.13, 99.87],
  ]);
  assert.deepEqual(marksIn(panel, 'text', 'y', 'text'), [
    ['No fault', '100 %'],
    ['Backup', '50 %'],
    ['Scan', '80 %'],
  ]);
  const { to, ...axis } = axisOf(panel, 'x');
  assert.deepEqual(axis, { title: 'Reads/s', type: 'linear', from: 0 });
  assertWithin(to, 124.9, 140);
  assert.equal(notesIn(spec), 'Mean of 3 runs, with 95 % interval');
});

test('reads and writes each have their own latency', async () => {
  const panels = panelsIn(await specOf(threeTrials, 'leader-latency'));
  assert.deepEqual(
    panels.map((one) => marksIn(one, 'bar', 'x').flat()),
    [
      [2, 2.5, 3.1],
      [10, 12.5, 15.5],
    ],
  );
});

test('latencies that lie far apart are dots on a logarithmic axis, and a long interval ends in arrows', async () => {
  const spec = await specOf(threeTrials, 'follower-latency');
  const [panel] = panelsIn(spec);
  const { type, title, from, to } = axisOf(panel, 'x');
  assert.deepEqual([type, title], ['log', '99th percentile (ms), logarithmic']);
  assertWithin(from, 0, 2);
  assertWithin(to, 160, 249);
  assert.deepEqual(marksIn(panel, 'point', 'x').flat(), [2, 2, 100, from, to]);
  assertTells(notesIn(spec), '2 to 3 runs');
});

test('the caption tells the lowest throughput and the longest latency', async () => {
  assertTells(await captionOf(threeTrials, 'leader-throughput'), 'Backup', 'throughput of reads', '50 %');
  assertTells(
    await captionOf(threeTrials, 'leader-latency'),
    'Scan',
    '99th-percentile latency',
    '1.55 times',
  );
  // one clear effect is enough, although the backup has none
  assertTells(await captionOf(threeTrials, 'follower-throughput'), 'Scan', '48 %');
});

test('the baseline has a point for each load, with both intervals and its number of workers', async () => {
  const panels = panelsIn(await specOf(threeTrials, 'baseline'));
  assert.equal(panels.length, 2);
  const [panel, ofWrites] = panels;
  const points = [
    [40, 1, 2],
    [100, 2, 8],
    [40, 5, 2],
    [100, 10, 8],
  ];
  assert.deepEqual(
    panels.flatMap((one) => marksIn(one, 'line', 'x', 'y', 'order')),
    points,
  );
  assert.deepEqual(
    panels.flatMap((one) => marksIn(one, 'text', 'x', 'y', 'text')).map((label) => label.map(Number)),
    points,
  );
  assert.deepEqual(marksIn(panel, 'rule', 'x', 'x2', 'y')[1], [75.16, 124.8, 2]);
  assert.deepEqual(marksIn(ofWrites, 'rule', 'x', 'y', 'y2')[1], [100, 8.758, 11.24]);
  const [x, y] = [axisOf(panel, 'x'), axisOf(panel, 'y')];
  assert.deepEqual([x.title, x.from, y.title, y.type], ['Reads/s', 0, '99th percentile (ms)', 'linear']);
  assert.equal(y.from, 0);
});

test('a baseline with distant latencies has a logarithmic axis, and tells of the settings that it lacks', async (t) => {
  const data = await openTrials(
    t,
    [NO_FAULT, reads(100, 30)],
    [{ ...NO_FAULT, workers: 2 }, reads(40, 2)],
    [{ ...NO_FAULT, database: 'etcd' }, reads(40)],
  );
  const { from, to, ...axis } = axisOf(panelsIn(await specOf(data, 'baseline'))[0], 'y');
  assert.deepEqual(axis, { title: '99th percentile (ms, log)', type: 'log' });
  assertWithin(from, 0, 2);
  assertWithin(to, 30, 36);
  assertTells(await captionOf(data, 'baseline', 'long'), 'Not drawn', '1 more setting', 'etcd');
});

test('each fault is a share of the baseline with its own load, and stands below that', async (t) => {
  const data = await openTrials(
    t,
    [NO_FAULT, reads(1000)],
    [{ ...NO_FAULT, workers: 2 }, reads(40)],
    [on('leader', 'Backup'), reads(20)],
    [on('leader', 'Scan', { workers: 2 }), reads(30)],
  );
  const spec = await specOf(data, 'leader-throughput');
  assert.deepEqual(marksIn(panelsIn(spec)[0], 'bar', 'x').flat(), [1000, 20, 40, 30]);
  assert.deepEqual(
    barsIn(spec)[0]?.rows.map(({ text }) => text),
    ['100 %', '2 %', '100 %', '75 %'],
  );
});

test('open and closed loops do not share an axis: the loop with more trials is drawn', async (t) => {
  const open = (perS: number, ms = 1): MadeUpLoad => ({ ...reads(perS, ms), arrivals: 'open' });
  const refused = { ...open(50), failing: { fromS: 1, toS: 2 } };
  const data = await openTrials(
    t,
    [NO_FAULT, reads(100)],
    [on('leader', 'Backup'), reads(10)],
    [NO_FAULT, open(50), open(50)],
    [on('leader', 'Scan'), refused, refused],
  );
  const [panel] = panelsIn(await specOf(data, 'leader-throughput'));
  assert.deepEqual(marksIn(panel, 'bar', 'x').flat(), [50, 37.5]);
  assert.equal(axisOf(panel, 'x').title, 'Reads/s');
  assertTells(notesIn(await specOf(data, 'leader-throughput')), 'Not drawn: Backup');
  assertTells(await captionOf(data, 'leader-latency'), 'Scan', 'over 1 %', 'failed');
});

test('each loss of the leader has a row of text, and the caption tells the worst after the bars', async (t) => {
  const down = (forS: number): MadeUpLoad => ({
    ...reads(30),
    durationS: 14,
    outage: { fromS: 4, toS: 4 + forS },
  });
  const data = await openTrials(
    t,
    [NO_FAULT, reads(100), reads(100)],
    [on('leader', 'Backup'), reads(80), reads(110)],
    [on('leader', 'crash', { inject_at_s: 4 }), down(2), down(4)],
    [on('leader', 'pause', { inject_at_s: 4 }), down(2), down(10)],
  );
  const spec = await specOf(data, 'leader-throughput');
  const [, , crash, pause, ...others] = barsIn(spec)[0]?.rows ?? [];
  assert.deepEqual([crash?.text, crash?.value, others], ['down for 3.0 s', undefined, []]);
  assertTells(pause?.text, 'not back', '1 of 2');
  assertTells(
    await captionOf(data, 'leader-throughput', 'long'),
    'all requests',
    '2 trials',
    'not back',
    '5 s',
  );
  assertTells(await captionOf(data, 'leader-throughput'), '95 %', 'Freeze', 'not back in 1 of 2');
});

const textsIn = (spec: object, panel = 0) => barsIn(spec)[panel]?.rows.map(({ text }) => text);

test('a loss of the leader in another loop does not displace the bars, and the caption counts its trials', async (t) => {
  const down: MadeUpLoad = { ...reads(30), durationS: 12, outage: { fromS: 4, toS: 6 } };
  const open: MadeUpLoad = { ...down, arrivals: 'open' };
  const data = await openTrials(
    t,
    [NO_FAULT, reads(100)],
    [on('leader', 'Backup'), reads(50)],
    [on('leader', 'crash', { inject_at_s: 4 }), down, down],
    [on('leader', 'pause', { inject_at_s: 4 }), open, open, open],
  );
  assert.deepEqual(textsIn(await specOf(data, 'leader-throughput')), ['100 %', '50 %', 'down for 2.0 s']);
  assertTells(await captionOf(data, 'leader-throughput'), '50 %', '2.0 s', '2 trials');
});

const failing = (only?: 'read' | 'write'): MadeUpLoad => ({
  ...reads(50),
  failing: { fromS: 1, toS: 2, only },
});

test('a latency is no share of a baseline whose requests failed, and without any share the mean is drawn', async (t) => {
  const specWith = async (baseline: MadeUpLoad) =>
    specOf(
      await openTrials(t, [NO_FAULT, baseline], [on('leader', 'Backup'), reads(50, 2)]),
      'leader-latency',
    );
  const spec = await specWith(failing('write'));
  assert.deepEqual(
    [textsIn(spec, 0), textsIn(spec, 1)],
    [
      ['100 %', '200 %'],
      ['over 1 % failed', 'no baseline'],
    ],
  );
  assert.equal(barsIn(await specWith(failing()))[0]?.axisTitle, 'Mean latency (ms)');
});

test('if reads fail with and without the fault, their panel has no axis, and the caption tells the writes', async (t) => {
  const data = await openTrials(
    t,
    [NO_FAULT, failing('read')],
    [on('leader', 'Backup'), { ...failing('read'), writeMs: 15 }],
  );
  const [panel] = barsIn(await specOf(data, 'leader-latency'));
  assert.deepEqual([panel?.title, panel?.axisTitle], ['dqlite, reads', undefined]);
  assertTells(await captionOf(data, 'leader-latency'), 'writes', '3 times');
});

test('the caption of latency tells the fault under which requests failed, and not a milder one', async (t) => {
  const data = await openTrials(
    t,
    [NO_FAULT, reads(50), reads(50)],
    [on('leader', 'Backup'), reads(50, 0.9), reads(50, 1.2)],
    [on('leader', 'Scan'), failing('write'), failing('write')],
    [on('follower', 'Backup'), reads(50, 0.9), reads(50, 1.2)],
  );
  assertTells(
    await captionOf(data, 'follower-latency'),
    'None of the faults',
    'effect on 99th-percentile latency',
  );
  assertTells(await captionOf(data, 'follower-throughput'), 'None of the faults', 'effect on throughput');
  assertTells(await captionOf(data, 'leader-latency'), 'Scan', 'over 1 %', 'writes failed');
});

const AS_IN_2022: Run = { workload: 'reads', workers: 9 };
const memoryLimit = (severity: number) =>
  on('leader', 'memory-limit', { ...AS_IN_2022, severity, severity_unit: 'MB' });

/** Repeats a part of 2022, and has more trials of a fault under another workload. */
const partOf2022 = await openTrials(
  afterFile,
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((workers): [Run, MadeUpLoad] => [
    { ...NO_FAULT, ...AS_IN_2022, workers },
    reads(10 + 10 * workers),
  ]),
  [memoryLimit(200), reads(90)],
  [memoryLimit(50), reads(60, 2)],
  [memoryLimit(10), reads(20)],
  [on('leader', 'Scan', { ...AS_IN_2022, workers: 4 }), reads(40)],
  [NO_FAULT, reads(100), reads(100)],
  [on('leader', 'Backup'), reads(50), reads(50)],
);

test('the levels of 2022 and of today are in one order, each with the values that it has', async () => {
  const [then, today] = panelsIn(await specOf(partOf2022, 'memory-levels'));
  assert.deepEqual(marksIn(then, 'bar', 'y', 'x'), [
    ['No fault', 9382],
    ['100 MB', 9339],
    ['50 MB', 8297],
    ['30 MB', 6366],
  ]);
  assert.deepEqual(textsIn(today ?? {}), ['100 %', '90 %', 'not measured', '60 %', 'not measured', '20 %']);
});

test('the workload of 2022 is preferred, and each published value is drawn once beside two baselines', async () => {
  const [then, today] = panelsIn(await specOf(partOf2022, 'leader-throughput'));
  assert.deepEqual(marksIn(then, 'bar', 'x').flat(), [9382, 1096, 8297]);
  assert.deepEqual(marksIn(today, 'bar', 'x').flat(), [100, 60, 50, 40]);
  const labels = marksIn(today, 'bar', 'y').flat();
  assert.equal(new Set(labels).size, 4, 'bars with one label would cover each other');
  assertTells(await captionOf(partOf2022, 'leader-latency'), 'mean latency of reads is 2 times');
});

test('the curves of 2022 and of today each stand under their name, with a label at the last load', async () => {
  const panels = panelsIn(await specOf(partOf2022, 'baseline'));
  assert.deepEqual(
    panels.map((one) => [one.title?.text === '2022', marksIn(one, 'line', 'x', 'y')[0]]),
    [
      [true, [2570, 0.3702]],
      [false, [20, 1]],
    ],
  );
  assert.deepEqual(marksIn(panels[1], 'text', 'text').flat(), ['1', '2', '4', '8', '9']);
});

test('2022 does not stand beside an open loop, whose throughput is only its rate', async (t) => {
  const open: MadeUpLoad = { ...reads(50), arrivals: 'open' };
  const data = await openTrials(t, [{ ...NO_FAULT, ...AS_IN_2022 }, open], [memoryLimit(50), open]);
  assert.deepEqual(
    barsIn(await specOf(data, 'leader-throughput')).map(({ title }) => title),
    ['dqlite, reads', 'dqlite, writes'],
  );
});

const cellsIn = (spec: object, panel = 0) =>
  barsIn(spec)[panel]?.rows.map(({ label, text }) => `${label}: ${text}`);
const quota = (role: 'leader' | 'follower', severity: number) =>
  on(role, 'Quota', { severity, severity_unit: 'cpus' });
const ETCD: Run = { database: 'etcd' };

/** Two systems, and a fault whose smaller severities are the harder ones. */
const twoSystems = await openTrials(
  afterFile,
  [NO_FAULT, reads(100, 2)],
  [{ ...NO_FAULT, workers: 2 }, reads(40)],
  [quota('follower', 0.05), reads(10, 8)],
  [quota('follower', 0.5), reads(90, 3)],
  [quota('leader', 0.5), reads(50, 4)],
  [on('leader', 'Scan', { workers: 3 }), reads(30)],
  [on('leader', 'Backup', { target_role: 'node' }), reads(70)],
  [{ ...NO_FAULT, ...ETCD }, reads(200)],
  [{ ...NO_FAULT, ...ETCD, workers: 2 }, reads(80)],
  [{ ...quota('leader', 0.5), ...ETCD }, reads(40)],
);

test('the data tells the hardest level of a user’s fault, and its levels have a plot', async () => {
  assert.deepEqual(cellsIn(await specOf(twoSystems, 'follower-throughput')), [
    'No fault: 100 %',
    'Quota 0.05 CPU: 10 %',
  ]);
  assert.deepEqual(cellsIn(await specOf(twoSystems, 'quota-follower-levels')), [
    'No fault: 100 %',
    '0.5 CPU: 90 %',
    '0.05 CPU: 10 %',
  ]);
  assert.ok(!(await figuresOf(twoSystems)).some(({ name }) => name === 'quota-leader-levels'));
});

test('systems stand side by side on one axis, each with shares of its own baseline', async () => {
  const spec = await specOf(twoSystems, 'leader-throughput');
  assert.deepEqual(cellsIn(spec, 0), ['No fault: 100 %', 'Quota 0.5 CPU: 50 %', 'Scan: no baseline']);
  assert.deepEqual(textsIn(spec, 1), ['100 %', '20 %', 'not measured']);
  assert.deepEqual(axisOf(panelsIn(spec)[0], 'x'), axisOf(panelsIn(spec)[1], 'x'));
  assertTells(await captionOf(twoSystems, 'leader-throughput'), 'Quota', 'etcd', '20 %');
  assert.deepEqual(
    panelsIn(await specOf(twoSystems, 'baseline')).map(({ title }) => title?.text),
    ['dqlite, reads', 'dqlite, writes', 'etcd, reads', 'etcd, writes'],
  );
});

test('a fault on another node is named, and has a plot of its own', async () => {
  assertTells(notesIn(await specOf(twoSystems, 'leader-throughput')), 'Not drawn: Backup');
  assert.deepEqual(cellsIn(await specOf(twoSystems, 'node-throughput')), ['No fault: 100 %', 'Backup: 70 %']);
});

test('a fault on the leader is paired with the same level on a follower of the same system', async () => {
  assertTells(
    await captionOf(twoSystems, 'leader-or-follower', 'long'),
    '0.5 CPU',
    '50 %',
    '90 %',
    'Not drawn',
    'Scan',
  );
});

test('a table with only one statistic gives the plots that it can', async () => {
  const without = (...columns: string[]): Queryable => {
    const nulls = `SELECT * REPLACE (${columns.map((name) => `NULL AS ${name}`)}) FROM performance`;
    return {
      query: <R extends object>(sql: string) => twoSystems.query<R>(sql.replace('FROM performance', nulls)),
    };
  };
  const medians = without('throughput_per_s', 'mean_ms', 'p99_ms');
  assertTells(await captionOf(medians, 'follower-latency'), '0.05 CPU', 'median latency', '4 times');
  assert.deepEqual(textsIn(await specOf(medians, 'quota-follower-levels')), ['100 %', '150 %', '400 %']);
  await assert.rejects(specOf(medians, 'follower-throughput'), /no throughput/);
  const rates = without('mean_ms', 'p50_ms', 'p99_ms');
  assert.deepEqual(
    panelsIn(await specOf(rates, 'load-curve')).map((one) => marksIn(one, 'line', 'y')[1]),
    [[100], [200]],
  );
});

test('a crash before the load is a bar, and imported runs are not said to be of another machine', async (t) => {
  const imported: Run = { ...AS_IN_2022, source: 'imported' };
  const data = await openTrials(
    t,
    [{ ...NO_FAULT, ...imported }, reads(100)],
    [{ ...memoryLimit(50), ...imported }, reads(80)],
    [on('leader', 'crash', imported), reads(60)],
  );
  assert.equal(textsIn(await specOf(data, 'leader-throughput'), 1)?.at(-1), '60 %');
  assert.doesNotMatch(await captionOf(data, 'leader-throughput', 'long'), /machine/);
  assert.match(await captionOf(partOf2022, 'leader-throughput', 'long'), /another machine/);
});

test('each variant of a user’s own load has a curve', async (t) => {
  const own = (size: number, workers: number): [Run, MadeUpLoad] => [
    { ...NO_FAULT, workers, client_settings: JSON.stringify({ size }) },
    reads(20 * workers),
  ];
  const data = await openTrials(t, own(4, 1), own(4, 2), own(8, 1), own(8, 2));
  const query = async <R extends object>(sql: string) =>
    (await data.query<R>(sql)).map((row) => ({ ...row, workload: 'own' }));
  const spec = await specOf({ query }, 'baseline');
  assertTells(
    panelsIn(spec)
      .map(({ title }) => title?.text)
      .join(),
    'size=4',
    'size=8',
  );
});

test('as shares, bars and intervals are percentages, and a fault without a baseline has no bar', async () => {
  const firstPanelOf = async (data: Queryable) =>
    panelsIn(await specOf(data, 'leader-throughput', { shares: true }))[0];
  const panel = await firstPanelOf(threeTrials);
  assert.deepEqual(marksIn(panel, 'bar', 'x').flat(), [100, 50, 80]);
  // the backup's trials lie 1, 0 and -1 reads a second from half of their baseline
  assert.deepEqual(marksIn(panel, 'rule', 'y', 'x', 'x2')[0], ['Backup', 47.52, 52.48]);
  const ofStudy = await firstPanelOf(twoSystems);
  assert.deepEqual(marksIn(ofStudy, 'bar', 'x').flat(), [100, 50]);
  assert.deepEqual(marksIn(ofStudy, 'text', 'text').at(-1), ['no baseline']);
  const of2022 = await firstPanelOf(partOf2022);
  assert.deepEqual(
    marksIn(of2022, 'bar', 'x').map(([value]) => `${Math.round(Number(value))} %`),
    marksIn(of2022, 'text', 'text')
      .flat()
      .filter((text) => String(text).endsWith('%')),
  );
});

test('the user chooses the statistic, and the scale of the baseline', async () => {
  const [panel] = barsIn(await specOf(threeTrials, 'leader-latency', { statistic: 'p50' }));
  assertTells(panel?.axisTitle, 'Median');
  const scales = [{}, { scale: 'linear' }, { scale: 'log' }] as const;
  const specs = await Promise.all(scales.map((options) => specOf(threeTrials, 'baseline', options)));
  assert.deepEqual(
    specs.map((spec) => axisOf(panelsIn(spec)[1], 'y').type),
    ['linear', 'linear', 'log'],
  );
});

/** Under one fault, and with three workers, no request succeeds. Only dqlite loses its leader. */
function openWithGaps(t: TestContext) {
  const refused: MadeUpLoad = { ...reads(50), failing: { fromS: 0, toS: 5 } };
  return openTrials(
    t,
    [NO_FAULT, reads(100)],
    [{ ...NO_FAULT, workers: 2 }, reads(40)],
    [{ ...NO_FAULT, workers: 3 }, refused],
    [on('leader', 'Backup'), refused],
    [
      on('leader', 'crash', { inject_at_s: 4 }),
      { ...reads(30), durationS: 12, outage: { fromS: 4, toS: 6 } },
    ],
    [{ ...NO_FAULT, ...ETCD }, reads(200)],
    [on('leader', 'Backup', ETCD), reads(40)],
  );
}

test('a throughput of 0 is a bar, but on a logarithmic axis only a text', async (t) => {
  const data = await openWithGaps(t);
  const [linear] = panelsIn(await specOf(data, 'leader-throughput'));
  assert.deepEqual(marksIn(linear, 'bar', 'x').flat(), [100, 0]);
  const log = await specOf(data, 'leader-throughput', { scale: 'log' });
  assert.deepEqual(marksIn(panelsIn(log)[0], 'point', 'x').flat(), [100]);
  assert.equal(textsIn(log)?.[1], '0 %');
});

test('a system does not get the outage of another, and a load without a latency has no point', async (t) => {
  const data = await openWithGaps(t);
  const spec = await specOf(data, 'leader-throughput');
  assert.deepEqual([textsIn(spec, 0)?.at(-1), textsIn(spec, 1)?.at(-1)], ['down for 2.0 s', 'not measured']);
  assert.deepEqual(marksIn(panelsIn(await specOf(data, 'baseline'))[0], 'line', 'x').flat(), [40, 100]);
});

test('a user’s faults without a baseline have bars, and the caption tells no share', async (t) => {
  const data = await openTrials(t, [on('leader', 'Backup'), reads(50)], [on('leader', 'Scan'), reads(80)]);
  const query = async <R extends object>(sql: string) =>
    (await data.query<R>(sql)).map((row) => ({ ...row, workload: 'own' }));
  const [panel] = panelsIn(await specOf({ query }, 'leader-throughput'));
  assert.deepEqual(marksIn(panel, 'bar', 'x').flat(), [50, 80]);
  assertTells(await captionOf({ query }, 'leader-throughput'), 'no baseline');
});
