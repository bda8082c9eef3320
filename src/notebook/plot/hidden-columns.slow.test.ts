import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, test, vi } from 'vitest';
import { afterFile } from '../../tools/testing/after-file.js';
import { writeFiles } from '../../tools/testing/logs.js';
import { tickLabelsIn } from '../../tools/testing/tick-labels.js';
import { openDataset } from '../data/data.js';
import { plot } from './plot.js';

// The machine's speed drifts from block to block. The leader always keeps 1/4 of it, and a follower 9/10.
const lines = [1001.5, 2002.5, 4003.5].flatMap((speed, i) => [
  `none,none,${i + 1},8,${speed},${i + 0.5},2`,
  `throttle,leader,${i + 1},8,${speed / 4},${i + 10.5},2`,
  `throttle,follower,${i + 1},8,${0.9 * speed},${i + 20.5},2`,
]);
const folder = writeFiles(afterFile, {
  'runs.csv': `fault,target_role,block,workers,throughput_per_s,p99_ms,seconds\n${lines.join('\n')}\n`,
});
const data = await openDataset(join(folder, 'runs.csv'));
afterAll(() => data.close());

async function warningsOf(query: string, dataset = data): Promise<string> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  await dataset.frame(query);
  const warnings = warn.mock.calls.join('\n');
  warn.mockRestore();
  return warnings;
}

const BARS = { mark: 'bar', y: 'label', interval: true } as const;
const ON_LEADER = "from performance where target_role <> 'follower'";

test.for([
  ['*', 'throughput_per_s'],
  ['label, throughput_per_s', 'throughput_per_s'],
  ['label, throughput_per_s as rate', 'rate'],
  ['upper(label) as name, label, throughput_per_s as speed', 'speed'],
  ['label, run_id, throughput_per_s / 1000 as thousands', 'thousands'],
])('trials are paired by block with the columns %s', async ([columns, x = '']) => {
  const trials = await data.frame(`select ${columns} ${ON_LEADER}`);
  const drawing = await plot(trials.sortValues(x), { ...BARS, x, baseline: 'No fault' });
  await drawing.save(join(folder, 'bars.csv'));
  const limited = parse(readFileSync(join(folder, 'bars.csv'))).find((row) => /throttle/i.test(row.join()));
  assert.deepEqual(
    limited?.slice(-3).map((cell) => Number(cell).toFixed(6)),
    ['0.250000', '0.250000', '0.250000'],
  );
  assert.doesNotMatch(drawing.svg, /select|mix/);
});

test.for([
  { ...BARS, x: 'throughput_per_s' },
  { mark: 'bar', y: 'label', x: { field: 'throughput_per_s', aggregate: 'mean' } },
  { mark: 'boxplot', y: 'label', x: 'throughput_per_s' },
] as const)('a label on two roles gets a note: %j', async (options) => {
  const { svg } = await plot(await data.sql('select label, throughput_per_s from performance'), options);
  assert.match(svg, /mix rows that differ in target_role\./);
});

test('computed values get a note that names the missing columns', async () => {
  const trials = await data.frame(`select label, throughput_per_s / 1000 as thousands ${ON_LEADER}`);
  const { svg } = await plot(trials, { ...BARS, x: 'thousands', baseline: 'No fault' });
  assert.match(svg, /may mix configurations: select setting\./);
  assert.match(svg, /not paired with the baseline: select block_id/);
});

test('means get a note after JavaScript computed them, a row was added, or names were renamed', async () => {
  const rows = await data.sql('select label, label as name, throughput_per_s from performance');
  const tables = [
    rows.map(({ label, throughput_per_s }) => ({ name: label, label, z: throughput_per_s / 1000 })),
    rows.map(({ name, throughput_per_s }) => ({ name, z: throughput_per_s / 1000 })),
    [
      ...rows.map(({ label, throughput_per_s }) => ({ name: label, label, z: throughput_per_s })),
      { name: 'Goal', label: 'Goal', z: 1 },
    ],
    await data.sql(`select label as name, mean as z from performance_summary where metric = 'p99_ms'`),
  ];
  for (const table of tables)
    assert.match(
      (await plot(table, { ...BARS, y: 'name', x: 'z' })).svg,
      /may mix configurations|mix rows that differ/,
    );
});

test('whole numbers that equal a metric by chance do not make rows into trials', async (context) => {
  const files = writeFiles(context, { 'a.csv': 'fault,role,throughput\nnone,,1\ncrash,leader,2\n' });
  const other = await openDataset(join(files, 'a.csv'));
  await other.sql('from performance');
  other.close();
  const rows = [1, 2].map((rate) => ({ group: 'mine', rate }));
  assert.doesNotMatch((await plot(rows, { ...BARS, y: 'group', x: 'rate' })).svg, /mix/);
});

test('reads and writes of one setting get a warning and a note', async (context) => {
  const files = writeFiles(context, { 'a.csv': 'trial,read_tps,write_tps\n1,900,30\n2,800,40\n' });
  const mixed = await openDataset(join(files, 'a.csv'));
  context.onTestFinished(() => mixed.close());
  const query = 'select setting, throughput_per_s / 1000 as k from performance';
  assert.match(await warningsOf(query, mixed), /rows that differ in kind,/);
  assert.match(
    (await plot(await mixed.sql(query), { ...BARS, y: 'setting', x: 'k' })).svg,
    /configurations: select kind\./,
  );
});

test('a few bars on an axis of numbers have ticks at their own values', async () => {
  const rows = [1, 9].map((threads) => ({ threads, tps: 100 * threads }));
  assert.deepEqual(tickLabelsIn((await plot(rows, { mark: 'bar', x: 'threads', y: 'tps' })).svg)[0], [
    '1',
    '9',
  ]);
});

test('rows from elsewhere get no note, although they have the same faults', async () => {
  await data.sql('from performance');
  const outages = [1, 2].map((outage_s) => ({ fault: 'throttle', outage_s }));
  assert.doesNotMatch((await plot(outages, { ...BARS, y: 'fault', x: 'outage_s' })).svg, /select|mix/);
});

test('a percentile of few requests gets a note, even without the columns that count them', async () => {
  const { svg } = await plot(await data.frame(`select label, p99_ms as tail ${ON_LEADER}`), {
    ...BARS,
    x: 'tail',
  });
  assert.match(svg, /In 1 of 6 rows, the p99 is of fewer than 1,000 requests/);
});

test.for([
  'select label, throughput_per_s from performance',
  'select label, avg(throughput_per_s) from performance group by label',
  'select label as name, avg(throughput_per_s) from performance group by all',
  `select label, avg(p99_ms) from performance where target_role in ('leader', 'follower') group by all`,
  'select fault, median(p99_ms) as p99_ms from performance where workers = 8 group by all',
])('a query warns if one name stands for both roles: %s', async (query) => {
  assert.match(await warningsOf(query), /rows that differ in target_role,/);
});

test.for([
  `select label, throughput_per_s ${ON_LEADER}`,
  'select setting, avg(throughput_per_s) from performance group by all',
  'select label, count(*) from performance group by all',
  'from performance',
])('a query that is safe gets no warning: %s', async (query) => {
  assert.equal(await warningsOf(query), '');
});

test('a plot says which outages are lower bounds, and where the leader was replaced', async () => {
  const rows = [true, false].map((recovered, run) => ({ run, recovered, disruption_s: 5 + run }));
  const options = { mark: 'point', x: 'run', y: 'disruption_s' } as const;
  assert.match((await plot(rows, options)).svg, /Lower bounds: 1 of 2 runs did not recover/);
  assert.match((await plot([{ run: 1, disruption_s: 5 }], options)).svg, /select recovered/);
  const severity = await openDataset('data/shipped/severity');
  const trials = await severity.sql('select label, throughput_per_s from performance');
  await severity.close();
  assert.match(
    (await plot(trials, { ...BARS, x: 'throughput_per_s' })).svg,
    /In 6 of 150 rows, the leader was replaced/,
  );
});
