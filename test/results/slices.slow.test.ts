import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { withFault, withoutFault } from '../../collect/study/configurations.js';
import { ingest } from '../../src/ingest/ingest.js';
import { openDataset } from '../../src/open/dataset.js';
import { measuredSummaries } from '../../src/results/performance/summaries.js';
import { NOTES } from '../../src/vocabulary/notes.js';
import { summarise } from '../../src/workflows/reproduce/summary.js';
import { afterFile } from '../helpers/after-file.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { type MadeUpSetting, writeStudyTrial } from '../helpers/data/made-up-study.js';
import { barsIn, cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { specOf } from '../helpers/figures/five-plots.js';
import { runCli } from '../helpers/run-cli.js';

const studyOf = (memoryMB: number): MadeUpSetting[] => [
  { setting: withoutFault(1), latencyMs: () => 4, loadCores: 0.9 },
  // the first fifth of a slice is cold
  { setting: withoutFault(9), latencyMs: (_, atMs) => (atMs < 20 ? 20 : 9) },
  { setting: withFault({ kind: 'crash', role: 'follower' }), latencyMs: () => 10 },
  {
    setting: withFault({ kind: 'memory-limit', role: 'leader', share: 0.5 }),
    severity: memoryMB,
    latencyMs: (_, atMs, round) => (round === 2 && atMs === 90 ? 770 : 10),
  },
  {
    setting: withFault({ kind: 'cpu-limit', role: 'follower', share: 0.25 }),
    severity: 0.1,
    latencyMs: (kind, atMs) => (kind === 'write' && atMs === 60 ? null : 10),
  },
];

async function open(columnsOfSystems: readonly ({ memoryMB: number } & Record<string, unknown>)[]) {
  const folder = temporaryFolder(afterFile);
  for (const { memoryMB, ...columns } of columnsOfSystems)
    for (const trial of [1, 2]) await writeStudyTrial(folder, studyOf(memoryMB), { ...columns, trial });
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
  const data = await openDataset(join(folder, 'data'));
  afterFile.onTestFinished(() => data.close());
  return data;
}

const data = await open([{ memoryMB: 24 }]);
const summaries = await measuredSummaries(data);
const summaryOf = (fault: string, kind = 'read', workers = 9) =>
  summaries.find(
    (summary) => summary.fault === fault && summary.kind === kind && summary.workers === workers,
  )!;
const assertNear = (actual: number, expected: number) =>
  assert.ok(Math.abs(actual / expected - 1) < 1e-4, `${actual}, expected ${expected}`);

test('the warm-up of a slice is not measured', () => {
  assertNear(summaryOf('none').means.throughput_per_s!.value, 1000);
  assertNear(summaryOf('none').means.mean_ms!.value, 9);
});

test('a system that is slowed by 10% has a throughput ratio of 0.9', () => {
  assertNear(summaryOf('crash').ratios.throughput_per_s!.value, 0.9);
  assert.equal(summaryOf('crash').rows.length, 2);
});

test('a stall that outlasts its slice is counted in full', () => {
  // each worker has 24 requests that count: 23 of 10 ms, and one of 770 ms
  assertNear(summaryOf('memory-limit').means.throughput_per_s!.value, 9 * 24);
  assertNear(summaryOf('memory-limit').means.p99_ms!.value, 770);
});

test('one stalled request in about 500 is the p99.9, and not the p99', async (context) => {
  const folder = temporaryFolder(context);
  const stall: MadeUpSetting = {
    setting: withoutFault(9),
    only: 'read',
    latencyMs: (_kind, atMs, round, worker) => (round === 2 && atMs === 50 && worker === 0 ? 30 : 5),
  };
  await writeStudyTrial(folder, [stall], { trial: 1 });
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
  const stalled = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => stalled.close());
  assert.deepEqual(await stalled.query('SELECT p99_ms, p999_ms FROM performance'), [
    { p99_ms: 5, p999_ms: 30 },
  ]);
});

test('the time spent on a request that times out lowers the throughput', () => {
  const { throughput_per_s, failed_per_s } = summaryOf('cpu-limit', 'write').means;
  assertNear(throughput_per_s!.value, (9 * 4) / 1.04);
  assertNear(failed_per_s!.value, 9 / 1.04);
});

test('a request that times out counts as the slowest', () => {
  const { p50_ms, p99_ms } = summaryOf('cpu-limit', 'write').means;
  assert.deepEqual([p50_ms!.value, p99_ms], [10, null]);
});

test.for([
  ['a single worker gets to a second request', 80],
  ['no worker gets to a second request', 400],
] as const)('a queue that outlasts its slice has its true rate if %s', async ([, serviceMs], context) => {
  // a server that takes one request at a time, from nine workers
  const queue: MadeUpSetting = {
    setting: withoutFault(9),
    only: 'write',
    latencyMs: (_kind, atMs, _round, worker) => serviceMs * (atMs === 0 ? worker + 1 : 9),
  };
  const folder = temporaryFolder(context);
  await writeStudyTrial(folder, [queue], { trial: 1 });
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
  const slow = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => slow.close());
  const [writes] = await measuredSummaries(slow);
  assertNear(writes?.means.throughput_per_s?.value ?? 0, 1000 / serviceMs);
  assert.deepEqual(writes?.notes, [NOTES.longRequests, NOTES.fewRequests]);
});

test('a saturated load generator gets a note', () => {
  assert.match(summaryOf('none', 'read', 1).notes.join(), /load’s own process/);
});

test('a fault on an idle follower gets a note', () => {
  assert.match(summaryOf('crash').notes.join(), /nothing to replicate/);
});

test('an ordinary short run only gets the notes about its few requests and its disk', () => {
  assert.deepEqual(
    [summaryOf('none').notes, summaryOf('crash', 'write').notes],
    [[NOTES.fewRequests], [NOTES.fewRequests, NOTES.sharedDisk]],
  );
});

test('slices keep their exact start times', async () => {
  const starts = await data.query(
    `SELECT start_ns FROM slices WHERE run_id = 'no-fault-w1-dqlite-t1' ORDER BY 1 LIMIT 2`,
  );
  assert.deepEqual(starts, [
    { start_ns: 1_800_001_000_000_000_001n },
    { start_ns: 1_800_001_025_000_000_001n },
  ]);
});

test('the gaps between slices are not outages', async () => {
  for (const table of ['impact', 'seconds', 'requests'])
    assert.deepEqual(await data.query(`FROM ${table}`), []);
  assert.doesNotMatch(await summarise(data), /down|not recovered/);
});

test('the summary has the ratios of reads and of writes', async () => {
  assert.match(await summarise(data), /^Memory limit.* reads .* 22% .*\n.*\nMemory limit.* writes .* 22% /m);
});

test('a relative limit is labelled with its fraction and its amount', async () => {
  assert.equal(
    cellTextsIn(await specOf(data, 'leader-throughput'))[0]?.[1],
    'Memory limit, 1/2 (24 MB): 22%',
  );
  assert.match(await summarise(data), /Memory limit, 1\/2 \(24 MB\).* 68% at 30 MB/);
});

test('systems share the row of a limit, whatever its amounts', async () => {
  const both = await open([
    { memoryMB: 24, database: 'etcd', database_label: null },
    { memoryMB: 110, database: 'postgres', database_label: null },
  ]);
  const { rows } = barsIn(await specOf(both, 'leader-throughput', { kind: 'read' }))[0]!;
  assert.deepEqual(
    rows.map(({ label }) => label.replace(/\s/g, ' ').replace(',', '')),
    ['No fault', 'Memory limit 1/2'],
  );
  assert.match(await summarise(both), /\(24 MB\), leader, etcd[\s\S]*\(110 MB\), leader, postgres/);
});

test('a subset of a study is a valid dataset with slices', async (context) => {
  const out = join(temporaryFolder(context), 'part');
  await runCli(['dataset', 'subset', data.folder, '--scenario', 'memory-leader', '--out', out]);
  const { exitCode, all } = await runCli(['dataset', 'verify', out]);
  assert.equal(exitCode, 0, all);
  const part = await openDataset(out);
  context.onTestFinished(() => part.close());
  assert.deepEqual(await part.query('SELECT DISTINCT setting FROM performance'), [
    { setting: 'Memory limit, leader, 50 % = 24 MB' },
  ]);
});

test.for(['slices.csv', 'results/attempts.csv'])(
  'a capture whose %s was changed is refused',
  async (file, context) => {
    const folder = temporaryFolder(context);
    await writeStudyTrial(folder, studyOf(24).slice(0, 1), { trial: 1 });
    appendFileSync(join(folder, 'captures/no-fault-w1-dqlite-t1', file), '\n');
    await assert.rejects(
      ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') }),
      /was changed/,
    );
  },
);
