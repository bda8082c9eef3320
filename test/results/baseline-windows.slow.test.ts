import assert from 'node:assert/strict';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { type TestContext, test } from 'vitest';
import { figures } from '../../src/figures/index.js';
import { openDataset } from '../../src/open/dataset.js';
import { latencyDistributions, tailComparison } from '../../src/results/performance/latency-distributions.js';
import { runMetrics } from '../../src/results/performance/run-measures.js';
import type { PerformanceSummaryRow } from '../../src/results/performance/summary-table.js';
import { NOTES } from '../../src/vocabulary/notes.js';
import { commonConditions, ofDataset } from '../../src/workflows/compare/sides.js';
import { ingestLogs, writeFiles } from '../helpers/data/logs.js';
import { captionOf } from '../helpers/figures/five-plots.js';

interface Run {
  content: string;
  scenario: string;
  fault?: string;
  severity?: number;
  role?: string;
  window?: readonly [number, number | ''];
  workers?: number;
}

async function open(context: TestContext, runs: readonly Run[]) {
  const files = Object.fromEntries(runs.map(({ content }, i) => [`run-${100 + i}.csv`, content]));
  const lines = runs.map(({ scenario, fault, role = 'follower', severity, window, workers = 4 }, i) => {
    const target = fault ? [fault, role, severity, severity && 'ms'] : ['none', '', '', ''];
    return [`run-${100 + i}.csv`, scenario, ...target, ...(window ?? ['', '']), workers].join();
  });
  const heading = 'folder,scenario,fault,target_role,severity,severity_unit,inject_at_s,lift_at_s,workers';
  const mapping = join(writeFiles(context, { 'map.csv': [heading, ...lines].join('\n') }), 'map.csv');
  const data = await openDataset(await ingestLogs(context, files, { mapping }));
  context.onTestFinished(() => data.close());
  const summary = (condition: string) =>
    data.query<PerformanceSummaryRow>(`FROM performance_summary WHERE ${condition} ORDER BY severity`);
  return { data, summary };
}

/** What a system did in one second: how many requests it got, how long they took, and whether they failed. */
type Second = { requests: number; ms: number; isDown?: boolean };

function asLog(seconds: readonly Second[]): string {
  const rows = seconds.flatMap(({ requests, ms, isDown }, second) =>
    Array.from({ length: requests }, (_, i) => `${second + i / requests},${ms},${isDown ? 'error' : 'ok'}`),
  );
  return ['due_s,latency_ms,outcome', ...rows].join('\n');
}

function asSeries(seconds: readonly Second[]): string {
  const rows = seconds.map(({ requests, ms, isDown }, second) => `${second},${isDown ? 0 : requests},${ms}`);
  return ['time_s,ops_per_sec,mean_ms', ...rows].join('\n');
}

function asTotals(seconds: readonly Second[]): string {
  const [{ requests = 0, ms = 0 } = {}] = seconds;
  return `ops_per_sec,mean_ms,p99_ms\n${requests},${ms},${3 * ms}\n`;
}

const anySecond = fc.record({
  requests: fc.integer({ min: 10, max: 60 }),
  ms: fc.integer({ min: 1, max: 90 }),
});
const anyTrial = fc
  .array(anySecond, { minLength: 30, maxLength: 30 })
  .map((seconds) => seconds.map((second, i) => ({ ...second, isDown: i === 20 })));
const anyWindow = fc
  .tuple(fc.integer({ min: 0, max: 200 }), fc.option(fc.integer({ min: 40, max: 90 }), { freq: 4 }))
  .map(([from, length]) => [from / 10, length === null ? '' : (from + length) / 10] as const);

test.for([
  ['logs', asLog],
  ['time series', asSeries],
  ['totals', asTotals],
] as const)(
  'identical requests give a ratio of 1 for any fault window, in %s',
  async ([form, write], context) => {
    const trials = (await fc.sample(anyTrial, { seed: 1, numRuns: 3 })).map(write);
    const faultCount = 12;
    // In every second fault, each trial has a window of its own.
    const windows = await fc.sample(anyWindow, { seed: 2, numRuns: faultCount + trials.length });
    const faults = Array.from({ length: faultCount }, (_, i) =>
      trials.map((content, trial) => ({
        ...{ content, scenario: `delay-${i}`, fault: 'network-delay', severity: i + 1 },
        ...(form !== 'totals' && { window: windows[i + (i % 2) * trial]! }),
      })),
    );
    const baseline = trials.map((content) => ({ content, scenario: 'baseline' }));
    const { summary } = await open(context, [...baseline, ...faults.flat()]);

    const rows = await summary(`fault <> 'none' AND mean IS NOT NULL`);
    assert.equal(rows.filter(({ metric }) => metric === 'throughput_per_s').length, faultCount);
    assert.equal(rows.filter(({ metric }) => metric === 'mean_ms').length, faultCount);
    for (const { setting, metric, trials: count, mean, baseline_mean, ratio } of rows)
      assert.deepEqual([count, ratio, baseline_mean], [3, 1, mean], `${setting}, ${metric}`);
  },
);

/** 100 requests/s that take 2 ms, and 20 ms during a checkpoint in the ninth second. */
const withCheckpoint = (lengthS = 200, factor = 1): Second[] =>
  Array.from({ length: lengthS }, (_, second) => ({ requests: 100, ms: factor * (second === 8 ? 20 : 2) }));

const healthy: Run = { content: asLog(withCheckpoint()), scenario: 'baseline' };

const delay = (severity: number, window: NonNullable<Run['window']>): Run => ({
  ...{ content: healthy.content, scenario: `delay-${severity}`, fault: 'network-delay' },
  ...{ severity, window },
});

test('a baseline’s row has the window of most of its faults, and the others say so', async (context) => {
  const { data, summary } = await open(context, [
    healthy,
    delay(1, [5, 12]),
    delay(2, [5, 12]),
    delay(3, [20, 50]),
  ]);
  assert.deepEqual(await data.query(`SELECT seconds, p99_ms FROM performance WHERE fault = 'none'`), [
    { seconds: 7, p99_ms: 20 },
  ]);
  const rows = await summary(`metric = 'p99_ms' AND fault <> 'none'`);
  assert.deepEqual(
    rows.map(({ mean, baseline_mean, note }) => [
      mean,
      baseline_mean,
      note?.includes(NOTES.otherWindow) ?? false,
    ]),
    [
      [20, 20, false],
      [20, 20, false],
      [2, 2, true],
    ],
  );
  assert.match(
    await captionOf(data, 'follower-latency', 'long'),
    /only this fault’s window.*Network delay, 3 ms/,
  );
});

test('a baseline on a load curve keeps its whole run, like the other points', async (context) => {
  const content = asSeries(withCheckpoint(20));
  const runs = [healthy, { ...healthy, workers: 8 }, delay(1, [5, 11])];
  const { summary } = await open(
    context,
    runs.map((run) => ({ ...run, content })),
  );
  const points = await summary(`metric = 'mean_ms' AND fault = 'none'`);
  assert.deepEqual(
    points.map(({ mean }) => mean),
    [2.9, 2.9],
  );
  const [fault] = await summary(`metric = 'mean_ms' AND fault <> 'none'`);
  assert.deepEqual([fault?.ratio, fault?.baseline_mean], [1, 5]);
});

test.for([
  ['log', asLog],
  ['time series', asSeries],
] as const)('a baseline %s that ends before the window gets a note', async ([, write], context) => {
  const short = { content: write(withCheckpoint(30)), scenario: 'baseline' };
  const { summary } = await open(context, [
    short,
    { ...delay(1, [25, 60]), content: write(withCheckpoint()) },
  ]);
  const [fault] = await summary(`metric = 'mean_ms' AND fault <> 'none'`);
  assert.equal(fault?.baseline_mean?.toFixed(1), '2.6');
  assert.ok(fault?.note?.includes(NOTES.noWindow));
});

test.for([
  ['log', asLog],
  ['time series', asSeries],
] as const)('a steady fault is compared with as many seconds of a longer %s', async ([, write], context) => {
  const [long, short] = [write(withCheckpoint(60)), write(withCheckpoint(20))];
  const unstated = { content: short, scenario: 'unstated', fault: 'network-delay', severity: 2 };
  const { data, summary } = await open(context, [
    { ...healthy, content: long },
    { ...delay(1, [0, '']), content: short },
    unstated,
  ]);
  const rows = await summary(`metric = 'mean_ms' AND fault <> 'none'`);
  assert.deepEqual(
    rows.map(({ ratio }) => ratio),
    [1, 1],
  );
  assert.equal((await runMetrics(data)).length, 3);
});

test('compare takes baselines as a whole, and divides a fault by its own window of them', async (context) => {
  const sideOf = async (name: string, ...faults: Run[]) =>
    ofDataset(name, await runMetrics((await open(context, [healthy, ...faults])).data));
  const a = await sideOf('a', delay(1, [5, 12]));
  const b = await sideOf('b', delay(1, [5, 12]), delay(2, [20, 50]), delay(3, [20, 50]));
  const p99s = commonConditions(a, b).map(({ points }) => points.map(({ p99_ms }) => p99_ms));
  assert.deepEqual(p99s, [
    [2, 2],
    [20, 20, 20, 20],
  ]);
});

test('the caption of the latency CDF compares the same seconds', async (context) => {
  const { data } = await open(context, [healthy, delay(1, [5, 12])]);
  const [fault] = await latencyDistributions(data);
  const { ms = 0, baselineMs = 0 } = tailComparison(fault!) ?? {};
  assert.deepEqual([Math.round(ms), Math.round(baselineMs)], [20, 20]);
  const figure = figures.find(({ name }) => name === 'latency-distribution')!;
  assert.match(figure.caption(await figure.query(data, {})), /curve without a fault covers whole runs/);
});

test.for([
  { injector: 3, isNoted: true },
  { injector: 1.05, isNoted: false },
])(
  'a stall is divided by no fault, beside an injector that alone takes $injector×',
  async (example, context) => {
    const stall = (severity: number, factor: number): Run => ({
      ...{ content: asLog(withCheckpoint(20, factor)), scenario: 'stall', fault: 'disk-slow' },
      ...{ severity, window: [5, 12] },
    });
    const onLeader = { ...stall(5, 4), fault: 'network-delay', role: 'leader' };
    const baseline = { content: asLog(withCheckpoint(20)), scenario: 'baseline' };
    const { data, summary } = await open(context, [
      baseline,
      stall(0.001, example.injector),
      stall(100, 2),
      onLeader,
    ]);
    const rows = await summary(`metric = 'p99_ms' AND fault = 'disk-slow'`);
    assert.deepEqual(
      rows.map(({ baseline: name, ratio, note }) => [name, ratio, note?.includes(NOTES.injector) ?? false]),
      [
        ['No fault', example.injector, false],
        ['No fault', 2, example.isNoted],
      ],
    );
    const drawn = async (name: string) => {
      const figure = figures.find((candidate) => candidate.name === name)!;
      return JSON.stringify(figure.spec(await figure.query(data, {})));
    };
    assert.match(await drawn('follower-latency'), /injector\W+only/);
    assert.equal(/includes\W+injector/.test(await drawn('overview')), example.isNoted);
    assert.doesNotMatch(await drawn('overview'), /injector\W+only/, 'it is no level of the fault');
  },
);
