import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, type TestContext, test, vi } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { tickLabelsIn } from '../../../test/helpers/figures/tick-labels.js';
import { type Data, openDataset } from '../data/data.js';
import type { DataRow } from '../data/rows.js';
import type { Drawing } from '../display/drawing.js';
import { plot } from './plot.js';
import { summarize } from './summarize.js';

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

const BARS = { mark: 'bar', y: 'label', interval: true } as const;
const ON_LEADER = "from performance where target_role <> 'follower'";

const RATIOS = { ...BARS, x: 'throughput_per_s', baseline: 'No fault' } as const;

/** Returns the last bar's ratio and the ends of its interval. */
async function lastBar(drawing: Drawing): Promise<number[]> {
  await drawing.save(join(folder, 'bars.csv'));
  const cells = parse(readFileSync(join(folder, 'bars.csv'))).at(-1) ?? [];
  return cells.slice(-3).map((cell) => Number(Number(cell).toFixed(6)));
}

async function openTable(context: TestContext, csv: string): Promise<Data> {
  const path = join(writeFiles(context, { 'runs.csv': csv }), 'runs.csv');
  const dataset = await openDataset(path, { query: 'from data' });
  context.onTestFinished(() => dataset.close());
  return dataset;
}

test('a plot is the same whatever was queried before it', async (context) => {
  const rows = [
    ...[101.5, 202.5, 403.5].map((throughput_per_s) => ({ label: 'No fault', throughput_per_s })),
    ...[51.5, 99.5, 204.5].map((throughput_per_s) => ({ label: 'hog', throughput_per_s })),
  ];
  const before = await plot(rows, RATIOS);
  const runs = rows.map((row, i) => `${i < 3 ? 'none' : 'hog'},${(i % 3) + 1},${row.throughput_per_s}`);
  const sameValues = await openTable(context, `fault,block,throughput_per_s\n${runs.join('\n')}\n`);
  await sameValues.sql('from performance');
  const after = await plot(rows, RATIOS);
  assert.deepEqual(await lastBar(after), await lastBar(before));
  assert.equal(after.svg, before.svg);
});

test.for([
  '*',
  'label, setting, kind, block_id, throughput_per_s',
  'label, trial as block, throughput_per_s',
])('trials are paired with the columns %s', async (columns) => {
  const drawing = await plot(await data.frame(`select ${columns} ${ON_LEADER}`), RATIOS);
  assert.deepEqual(await lastBar(drawing), [0.25, 0.25, 0.25]);
});

test.for([
  ['target_role', 'leader', 0.25],
  ['severity', 1, 0.5],
  ['workers', 1, 2],
  ['database', 'etcd', 2],
] as const)('one fault is paired across its values of %s', async ([column, baseline, ratio]) => {
  const [first, second] = [baseline, typeof baseline === 'number' ? 2 : 'other'];
  const rows = [100, 200, 400].flatMap((speed, block_id) => [
    { fault: 'hog', [column]: first, block_id, throughput_per_s: speed },
    { fault: 'hog', [column]: second, block_id, throughput_per_s: ratio * speed },
  ]);
  const drawing = await plot(rows, { ...RATIOS, x: column, y: 'throughput_per_s', baseline });
  assert.deepEqual(await lastBar(drawing), [ratio, ratio, ratio]);
});

test('a table of your own is paired by block, even if it has a column setting', async () => {
  const rows = await data.frame(`select label as setting, trial as block, throughput_per_s ${ON_LEADER}`);
  assert.deepEqual(await lastBar(await plot(rows, { ...RATIOS, y: 'setting' })), [0.25, 0.25, 0.25]);
});

test.for(['label, setting', 'label, setting, block'])('trials are not paired by %s', async (columns) => {
  const drawing = await plot(await data.sql(`select ${columns}, throughput_per_s ${ON_LEADER}`), RATIOS);
  const [ratio, low] = await lastBar(drawing);
  assert.deepEqual([ratio, low], [0.25, 0]);
});

test.for(['*', '* exclude (block_id)', 'block_id, throughput_per_s', 'setting, block_id, throughput_per_s'])(
  'two imports with equal means have the ratio 1 with the columns %s',
  async (columns, context) => {
    // Paired, only the first two blocks would count.
    const monday = await openTable(
      context,
      'block,fault,throughput_per_s\n1,none,70\n2,none,90\n3,none,140\n',
    );
    const friday = await openTable(context, 'block,fault,throughput_per_s\n1,none,99\n2,none,101\n');
    assert.equal((await monday.sql('select distinct block_id from performance')).length, 3);
    const query = `select ${columns} from performance`;
    const rows = [
      ...(await monday.sql(query)).map((row) => ({ ...row, day: 'monday' })),
      ...(await friday.sql(query)).map((row) => ({ ...row, day: 'friday' })),
    ];
    const drawing = await plot(rows as DataRow[], { ...RATIOS, y: 'day', baseline: 'monday' });
    assert.equal((await lastBar(drawing))[0], 1);
  },
);

const trialsOf = (description: DataRow, rates: number[]) =>
  rates.map((throughput_per_s, block_id) => ({ ...description, block_id, throughput_per_s }));

test('a ratio that leaves out a block says so', async () => {
  const rows = [...trialsOf({ label: 'No fault' }, [70, 90, 140]), ...trialsOf({ label: 'hog' }, [49, 51])];
  const drawing = await plot(rows, RATIOS);
  assert.equal((await lastBar(drawing))[0], 0.625);
  assert.match(drawing.svg, /only the blocks that the baseline has/);
});

test('unequal values of block are refused, and each answer gives its ratio', async () => {
  const trials = [...trialsOf({ label: 'No fault' }, [70, 90, 140]), ...trialsOf({ label: 'hog' }, [49, 51])];
  const rows = trials.map(({ block_id, ...row }) => ({ ...row, block: block_id }));
  await assert.rejects(plot(rows, RATIOS), /leave out block\. .* name it block_id/);
  const unpaired = rows.map(({ block, ...row }) => row);
  assert.equal((await lastBar(await plot(unpaired, RATIOS)))[0], 0.5);
});

test('two imports with the same run names and blocks share no block_id', async (context) => {
  const idsOf = async (rate: number) => {
    const dataset = await openTable(context, `block,fault,throughput_per_s\n1,none,${rate}\n2,none,90\n`);
    return (await dataset.sql('from performance')).map(({ block_id }) => block_id);
  };
  const [monday, friday, mondayAgain] = [await idsOf(70), await idsOf(71), await idsOf(70)];
  assert.equal(new Set([...monday, ...friday]).size, 4);
  assert.deepEqual(mondayAgain, monday);
});

test('a mean that has just one run twice is refused', async () => {
  const rows = ['a', 'b', 'b'].map((run_id, ms) => ({ system: 'mine', run_id, ms }));
  await assert.rejects(plot(rows, { ...BARS, y: 'system', x: 'ms' }), /same run_id more than once/);
});

test('a label gets a note until both setting and kind are selected', async () => {
  const rows = [1, 2].map((ms) => ({ label: 'hog', target_role: 'leader', setting: 'hog, leader', ms }));
  assert.match((await plot(rows, { ...BARS, x: 'ms' })).svg, /share a label/);
  const reads = rows.map((row) => ({ ...row, kind: 'read' }));
  assert.doesNotMatch((await plot(reads, { ...BARS, x: 'ms' })).svg, /share a label/);
});

test.for([
  { mark: 'bar', y: 'label', x: { field: 'throughput_per_s', aggregate: 'mean' } },
  { mark: 'boxplot', y: 'label', x: 'throughput_per_s' },
] as const)('a label on two roles gets a note: %j', async (options) => {
  const svgWith = async (columns: string) =>
    (await plot(await data.sql(`select ${columns}, throughput_per_s from performance`), options)).svg;
  assert.match(await svgWith('label'), /may mix configurations that share a label: select setting and kind/);
  assert.match(await svgWith('label, target_role'), /mix rows that differ in target_role\./);
  assert.match(await svgWith('label, setting'), /mix rows that differ in setting\./);
});

test.for(['release', 'workload', 'variant', 'rate', 'source'])(
  'a mean over two values of %s is refused',
  async (name) => {
    const rows = ['a', 'b'].map((value, ms) => ({ fault: 'none', [name]: value, ms }));
    const cause = new RegExp(`mix rows that differ in ${name},`);
    await assert.rejects(plot(rows, { ...BARS, y: 'fault', x: 'ms' }), cause);
    await assert.rejects(plot(rows, { mark: 'bar', y: 'fault', x: 'ms', baseline: 'none' }), cause);
    assert.throws(() => summarize(rows, { value: 'ms', by: 'fault' }), cause);
  },
);

test('a mean of two columns of each run is refused, until a colour separates them', async () => {
  const long = await data.frame('from performance unpivot (value for statistic in (seconds, p99_ms))');
  const options = { ...BARS, y: 'setting', x: 'value' } as const;
  await assert.rejects(plot(long, options), /same run_id more than once/);
  assert.doesNotMatch((await plot(long, { ...options, color: 'statistic' })).svg, /more than once/);
});

test('a few bars on an axis of numbers have ticks at their own values', async () => {
  const rows = [1, 9].map((threads) => ({ threads, tps: 100 * threads }));
  assert.deepEqual(tickLabelsIn((await plot(rows, { mark: 'bar', x: 'threads', y: 'tps' })).svg)[0], [
    '1',
    '9',
  ]);
});

test('a percentile of few requests gets a note', async () => {
  const { svg } = await plot(await data.frame(ON_LEADER), { ...BARS, x: 'p99_ms' });
  assert.match(svg, /In 1 of 6 rows, the p99 is of fewer than 1,000 requests/);
});

test('a plot says which outages are lower bounds, and where the leader was replaced', async () => {
  const rows = [true, false].map((recovered, run) => ({ run, recovered, disruption_s: 5 + run }));
  const options = { mark: 'point', x: 'run', y: 'disruption_s' } as const;
  assert.match((await plot(rows, options)).svg, /Lower bounds: 1 of 2 runs did not recover/);
  assert.match((await plot([{ run: 1, disruption_s: 5 }], options)).svg, /select recovered/);
  const severity = await openDataset('data/shipped/severity');
  const trials = await severity.sql('select label, note, throughput_per_s from performance');
  await severity.close();
  assert.match(
    (await plot(trials, { ...BARS, x: 'throughput_per_s' })).svg,
    /In 6 of 150 rows, the leader was replaced/,
  );
});

test('a long note wraps, so that its plot fits a column', async () => {
  const rows = await data.sql(`select label, throughput_per_s ${ON_LEADER}`);
  const drawing = await plot(rows, { ...RATIOS, width: 'column' });
  assert.match(drawing.svg, /may mix configurations/);
  assert.match(drawing.svg, /^<svg[^>]* width="320"/);
});

test('a mean by setting gets a note beside the picture until kind is selected', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const draw = async (columns: string) =>
    plot(await data.sql(`select ${columns} from performance`), {
      ...BARS,
      y: 'setting',
      x: 'throughput_per_s',
    });
  await draw('setting, kind, throughput_per_s');
  assert.doesNotMatch(write.mock.calls.join(), /may mix/);
  assert.doesNotMatch((await draw('setting, throughput_per_s')).svg, /may mix/);
  assert.match(write.mock.calls.join(), /may mix reads and writes/);
});
