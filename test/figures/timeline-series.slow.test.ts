import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import type { FigureOptions } from '../../src/figures/parts/figure.js';
import { pagesOfSpec } from '../../src/figures/render/fixed-layout.js';
import timeline from '../../src/figures/timeline.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { openDataset } from '../../src/open/dataset.js';
import { ingestLogs } from '../helpers/data/logs.js';
import { assertTells } from '../helpers/facts.js';
import { areasIn, bracketsIn, silenceIn } from '../helpers/figures/drawn-steps.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

const CRASH = { fault: 'crash', role: 'leader', injectAt: 20 } as const;

/** 1,000 requests/s, and none for `outageS` from 20 s on. */
const rateAt = (second: number, outageS: number) => (second >= 20 && second < 20 + outageS ? 0 : 1000);

const linesOf = (fieldsAt: (second: number) => unknown[], length = 60) =>
  Array.from({ length }, (_, second) => [second, ...fieldsAt(second)].join());

async function draw(t: TestContext, lines: string[], told: object = CRASH, options: FigureOptions = {}) {
  const data = await openDataset(await ingestLogs(t, { 'series.csv': `${lines.join('\n')}\n` }, told));
  t.onTestFinished(() => data.close());
  const answer = await timeline.query(data, options);
  const spec = timeline.spec(answer, 672);
  const caption = timeline.caption(answer).replace(/\s/g, ' ');
  return {
    data,
    answer,
    spec,
    caption,
    areas: areasIn(spec),
    values: timeline.numbers?.(answer)?.values ?? {},
  };
}

test('the picture, caption, CSV and LaTeX values of a series agree on its outage', async (t) => {
  const { answer, areas, caption, values } = await draw(t, [
    'time_s,throughput',
    ...linesOf((s) => [rateAt(s, 6)]),
  ]);
  assert.deepEqual(areas.map(silenceIn), [[0, 6]]);
  assertTells(caption, '1,000/s before, 850/s during, 6 s at zero', 'in steps of 1 s');
  assert.doesNotMatch(caption, /requests|latency/i);
  assert.equal(values['leader/crash/throughput-during'], '850');
  assert.equal(values['leader/crash/time-at-zero'], '6');
  assert.match(
    timeline.tables?.(answer)['csv'] ?? '',
    /,request,1,900,1000,850,,6,20,false,false,0,1,6,,,,,\n$/,
  );
});

test.for([
  [undefined, 'p95 latency', 9],
  ['mean', 'Mean latency', 4],
] as const)('with the statistic %s, the panel shows the %s', async ([statistic, title, ms], t) => {
  const lines = ['time_s,throughput,mean_ms,p95_ms', ...linesOf((s) => [rateAt(s, 6), 4, 9])];
  const { spec, caption } = await draw(t, lines, CRASH, { statistic });
  assertTells(JSON.stringify(spec), `x,y\\n-20,${ms}`, title);
  assertTells(caption, title.toLowerCase());
});

test('writes that stop are not hidden by reads that go on', async (t) => {
  const lines = ['time_s,reads_per_s,writes_per_s', ...linesOf((s) => [5000 + (s % 3), rateAt(s, 6)])];
  const { areas, values } = await draw(t, lines);
  assert.deepEqual(areas.map(silenceIn), [
    [undefined, undefined],
    [0, 6],
  ]);
  assert.equal(values['leader/crash/read-time-at-zero'], '0');
  assert.equal(values['leader/crash/write-time-at-zero'], '6');
});

test('trials report the range of their times at zero, with a bound if one never recovers', async (t) => {
  const trials = [2, 40, 8].flatMap((outageS, i) => linesOf((s) => [i + 1, rateAt(s, outageS)]));
  const { areas, caption } = await draw(t, ['time_s,trial,throughput', ...trials]);
  assert.deepEqual(areas.map(silenceIn), [[0, 8]]);
  assertTells(caption, '2 to ≥ 40 s at zero', '3 trials');
});

test('every outage is marked and counted, and the key time-at-zero is still the longest', async (t) => {
  const rates = linesOf((s) => [Math.min(rateAt(s, 7), rateAt(s - 15, 4), rateAt(s - 25, 6))]);
  const { spec, caption, values } = await draw(t, ['time_s,throughput', ...rates]);
  assert.deepEqual(bracketsIn(spec), [
    [0, 7],
    [15, 19],
    [25, 31],
  ]);
  assertTells(caption, 'at zero 3 times, for 17 s in all (longest 7 s)');
  assert.equal(values['leader/crash/time-at-zero'], '7');
  assert.equal(values['leader/crash/total-time-at-zero'], '17');
});

test('missing rows are neither drawn nor quoted as a time at zero', async (t) => {
  const { areas, caption, values } = await draw(t, [
    'time_s,throughput',
    ...linesOf((s) => [1000 + (s % 3)]).toSpliced(20, 6),
  ]);
  assert.deepEqual(
    areas.flat().filter(({ fromS, toS }) => toS > 0 && fromS < 6),
    [],
  );
  assertTells(caption, '6 s without data');
  assert.equal(values['leader/crash/time-at-zero'], undefined);
});

test('an outage of 2 s stays visible in four hours', async (t) => {
  const { areas, spec } = await draw(t, ['time_s,throughput', ...linesOf((s) => [rateAt(s, 2)], 14_400)]);
  assert.deepEqual(areas.map(silenceIn), [[0, 2]]);
  assert.ok(areas.flat().length < 300);
  assertTells(JSON.stringify(spec), 'Time since the fault (h)', '[{"x":1,"y":0}]', 'short drop');
});

test('all of many series without a stated fault are drawn legibly, in the order of their names', async (t) => {
  const outagesS = Array.from({ length: 13 }, (_, i) => i + 1);
  const lines = outagesS.flatMap((outageS) => linesOf((s) => [`store-${outageS}`, rateAt(s, outageS)]));
  const { areas, spec } = await draw(t, ['time_s,system,throughput', ...lines], {});
  assert.deepEqual(
    areas.map(silenceIn),
    outagesS.map((outageS) => [20, 20 + outageS]),
  );
  for (const page of pagesOfSpec(spec)) assert.deepEqual(textProblems(await layoutAt(page, 672)), []);
});

test('the runs of a request log are named by their parameters, as series are', async (t) => {
  const lines = [
    'sent_s,latency_ms,lease,cache',
    ...linesOf(() => [4, 'on', 1]),
    ...linesOf(() => [4, 'off', 1]),
  ];
  const { spec } = await draw(t, lines, { ...CRASH, columns: 'run=lease+cache' });
  assertTells(JSON.stringify(spec), 'lease=off', 'lease=on');
});

test('a data rate has its unit on the axis, in the caption, in the CSV file and in the terminal', async (t) => {
  const lines = ['time_s,sent_MBps', ...linesOf((s) => [s === 26 ? 5000 : rateAt(s, 6)])];
  const { data, answer, spec, caption } = await draw(t, lines, {
    ...CRASH,
    columns: 'time=time_s,throughput=sent_MBps',
  });
  assertTells(JSON.stringify(spec), 'Throughput (MB/s)', 'peak cut off');
  assertTells(caption, '1,000 MB/s before, 950 MB/s during');
  assert.match(timeline.tables?.(answer)['csv'] ?? '', /,MB\/s,1,6,,,,,\n$/);
  assertTells(await formatRunResults(data), '1,000 MB/s before the fault');
});

test('values that leave out a trial without any throughput have other keys', async (t) => {
  const { values } = await draw(t, [
    'time_s,trial,throughput',
    ...linesOf((s) => [1, rateAt(s, 6)]),
    ...linesOf(() => [2, '']),
  ]);
  assert.equal(values['leader/crash/throughput-during-in-some-trials'], '850');
  assert.equal(values['leader/crash/time-at-zero-in-some-trials'], '6');
  assert.deepEqual(
    Object.keys(values).filter((key) => !key.endsWith('-in-some-trials')),
    ['leader/crash/step', 'leader/crash/trials'],
  );
});
