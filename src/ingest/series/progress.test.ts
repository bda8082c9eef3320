import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { discoverRuns, type IngestOptions } from '../ingest.js';
import type { Intervals } from './run.js';

type Files = string | Record<string, string>;

async function read(context: TestContext, files: Files, options: Partial<IngestOptions> = {}) {
  const path =
    typeof files === 'string'
      ? join(writeFiles(context, { 'a.csv': files }), 'a.csv')
      : writeFiles(context, files);
  const { runs, notes } = await discoverRuns({ paths: [path], ...options }, temporaryFolder(context));
  const all = runs.flatMap(({ series }) => series?.kinds ?? []);
  const column = (name: Exclude<keyof Intervals, 'kind'>) =>
    all.map((intervals) => Array.from(intervals[name] ?? [], (value) => Number(value.toPrecision(5))));
  return {
    runs,
    column,
    rates: column('throughput_per_s'),
    kinds: all.map(({ kind }) => kind),
    names: runs.map(({ row }) => row.run_id),
    notes: notes.map(({ note }) => note).join('\n'),
  };
}

const RATES = [100, 120, 0, 0, 80, 110];
const rows = (line: (i: number, rate: number) => string, length = RATES.length): string =>
  Array.from({ length }, (_, i) => `${line(i, RATES[i % RATES.length] ?? 0)}\n`).join('');

const PROGRESS = {
  sysbench: rows(
    (i, rate) =>
      `[ ${2 * i + 2}s ] thds: 2 tps: ${rate}.00 qps: 1.00 (r/w/o: 1/0/0) lat (ms,95%): 5.28 err/s: 5.00 reconn/s: 0.00`,
  ),
  pgbench: rows((i, rate) => `progress: ${2 * i + 2}.0 s, ${rate}.0 tps, lat 1.5 ms stddev 0.1, 10 failed`),
  YCSB: rows(
    (i, rate) =>
      `2027-01-15 09:00:00:123 ${2 * i + 2} sec: 99 operations; ${rate + 5} current ops/sec; [READ: Count=${2 * rate}, Max=9, Min=1, Avg=4.5, 99=8] [READ-FAILED: Count=10, Max=9, Min=1, Avg=4, 99=8]`,
  ),
};

test.for(Object.entries(PROGRESS))('the progress lines of %s are a series', async ([, text], context) => {
  const { rates, column, runs } = await read(context, text);
  assert.deepEqual(
    [rates, column('time_s'), column('failed_per_s')],
    [[RATES], [[0, 2, 4, 6, 8, 10]], [[5, 5, 5, 5, 5, 5]]],
  );
  assert.equal(runs[0]?.row.status, 'complete');
});

test('a summary keeps its numbers, and a run without one beside it stays failed', async (context) => {
  const files = {
    a: `${PROGRESS.pgbench}transaction type: x\ntps = 68.1 (without initial connection time)\n`,
    b: PROGRESS.pgbench,
  };
  const { rates, runs } = await read(context, files, { fault: 'none' });
  assert.deepEqual(rates, [RATES, RATES]);
  assert.deepEqual(
    runs.map(({ row, totals }) => [row.status, totals?.[0]?.throughput_per_s]),
    [
      ['complete', 68.1],
      ['failed', undefined],
    ],
  );
});

function uncountedYcsbLine(second: number, operations: readonly string[]): string {
  const latencies = operations.map((name) => `[${name} AverageLatency(us)=4.5]`);
  return `${second + 1} sec: 99 operations; 50 current ops/sec; ${latencies.join(' ')}`;
}

test('an interval in which YCSB names only failed operations has no throughput', async (context) => {
  const output = rows((i, rate) => uncountedYcsbLine(i, [rate > 0 ? 'READ' : 'READ-FAILED']));
  const { rates, notes } = await read(context, output);
  assert.deepEqual(rates, [[50, 50, 0, 0, 50, 50]]);
  assert.doesNotMatch(notes, /includes failed requests/);
});

test('failures that YCSB does not count get a note and a flag', async (context) => {
  const output = rows((i) => uncountedYcsbLine(i, ['READ', 'READ-FAILED']));
  const { notes, runs } = await read(context, output);
  assert.match(notes, /includes failed requests/);
  assert.equal(runs[0]?.row.run_flags, 'series_incomplete');
});
