import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import type { Dataset } from '../../src/dataset/open.js';
import { judgeLimits } from '../../src/format/limits.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { performanceText } from '../../src/format/tables/performance-text.js';
import { ingest } from '../../src/ingest/ingest.js';
import type { RunOptions } from '../../src/ingest/stated-run.js';
import { openDataset } from '../../src/open/dataset.js';
import { runViews } from '../../src/pages/report/run-view.js';
import { SUMMARY_WITH_TOTALS_SQL } from '../../src/results/derived/summary.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

/** 2027-01-15T08:00:00Z */
const START_S = 1_800_000_000;

/** Imports one minute with a row for each second, and a fault at 20 s. A second without cells has no row. */
async function importMinute(
  context: TestContext,
  cellsAt: (second: number) => number | (number | string)[] | undefined,
  {
    header = 'throughput',
    seconds = 60,
    ...options
  }: RunOptions & { header?: string; seconds?: number; columns?: string } = {},
): Promise<Dataset> {
  const folder = temporaryFolder(context);
  const [path, out] = [join(folder, 'minute.csv'), join(folder, 'data')];
  const filled = [...Array(seconds).keys()].filter((second) => cellsAt(second) !== undefined);
  const rows = filled.map((second) => `${START_S + second},${cellsAt(second)}\n`);
  writeFileSync(path, `unix_ts,${header}\n${rows.join('')}`);
  await ingest({ paths: [path], out, fault: 'backup', injectAt: 20, ...options });
  const data = await openDataset(out);
  context.onTestFinished(() => data.close());
  return data;
}

const zeroBetween = (fromS: number, toS: number) => (second: number) =>
  second >= fromS && second < toS ? 0 : 1000;

test('a series is one trial, measured while its fault lasted, and has no requests', async (context) => {
  const data = await importMinute(context, zeroBetween(20, 26), { liftAt: 40 });
  assert.deepEqual(await data.query('SELECT seconds, throughput_per_s FROM performance'), [
    { seconds: 20, throughput_per_s: 700 },
  ]);
  assert.deepEqual(await data.query('FROM requests'), []);
  assert.deepEqual(await data.query('SELECT longest_gap_s, disruption_s FROM impact'), [
    { longest_gap_s: 6, disruption_s: null },
  ]);
  assert.deepEqual(
    await data.query(`SELECT throughput_per_s AS whole_run FROM (${SUMMARY_WITH_TOTALS_SQL})`),
    [{ whole_run: 900 }],
  );
});

test('a fault can be stated as a date and time', async (context) => {
  const times = { injectAt: '2027-01-15T08:00:20Z', liftAt: START_S + 40 };
  const text = await formatRunResults(await importMinute(context, zeroBetween(20, 26), times));
  assert.match(text, /1,000\/s before the fault, 700\/s during it, 1,000\/s after it/);
  assert.match(text, /at zero throughput: 6 s \(in steps of 1 s\), from 20 s/);
});

/** At zero for 7, 4 and 6 s after the fault, and for 2 s before it. */
function threeOutages(second: number): number {
  const outages = [zeroBetween(5, 7), zeroBetween(20, 27), zeroBetween(35, 39), zeroBetween(45, 51)];
  return Math.min(...outages.map((rateAt) => rateAt(second)));
}

test('every outage from the fault on is counted', async (context) => {
  const data = await importMinute(context, threeOutages);
  assert.deepEqual(await data.query('SELECT gaps, total_gap_s, longest_gap_s FROM series_summary'), [
    { gaps: 3, total_gap_s: 17, longest_gap_s: 7 },
  ]);
  assert.match(await formatRunResults(data), /is at zero 3 times, for 17 s in all \(longest 7 s\)/);
});

test('a missing row leaves the sum of several outages exact, so that no mean drops the trial', async (context) => {
  const data = await importMinute(context, (second) => (second === 58 ? undefined : threeOutages(second)));
  assert.match(await formatRunResults(data), /3 times, for 17 s in all \(longest 7 s\)/);
});

test('missing rows are reported, and are not zero', async (context) => {
  const data = await importMinute(context, (second) => zeroBetween(20, 26)(second) || undefined);
  assert.match(await formatRunResults(data), /1,000\/s during it.*Rows are missing for 6 s/s);
  assert.deepEqual(await data.query('SELECT longest_gap_s FROM impact'), [{ longest_gap_s: null }]);
  assert.deepEqual(await data.query('SELECT seconds, note FROM performance'), [
    { seconds: 34, note: 'the mean leaves out missing rows of the time series' },
  ]);
});

test('zeros do not join across a missing row, and give a lower bound', async (context) => {
  const data = await importMinute(context, (second) =>
    second === 24 ? undefined : zeroBetween(20, 28)(second),
  );
  assert.match(await formatRunResults(data), /at zero throughput: ≥ 4 s/);
  assert.deepEqual(await data.query('SELECT gaps, total_gap_s FROM series_summary'), [
    { gaps: 1, total_gap_s: 7 },
  ]);
});

test('a series that ends at zero gives a lower bound', async (context) => {
  const data = await importMinute(context, zeroBetween(50, 60), { finalZeros: 'outage' });
  assert.match(await formatRunResults(data), /≥ 10 s .* the series ends at zero/);
  assert.deepEqual(await data.query('SELECT recovered FROM impact'), [{ recovered: false }]);
});

test('final zeros get a question, unless they begin with the fault', async (context) => {
  await assert.rejects(
    importMinute(context, zeroBetween(50, 60)),
    /serves requests until 50 s, and then has only zeros\. .* --final-zeros load-ended\. .* --final-zeros outage/,
  );
  const data = await importMinute(context, zeroBetween(21, 60));
  assert.deepEqual(await data.query('SELECT recovered FROM impact'), [{ recovered: false }]);
});

test('failures that pause by chance in the last step are not the end of the load', async (context) => {
  const cellsAt = (second: number) => (second < 20 ? [2, 0] : [0, second < 59 ? 2 : 0]);
  const data = await importMinute(context, cellsAt, { header: 'throughput,failed_per_s' });
  assert.deepEqual(await data.query('SELECT recovered FROM impact'), [{ recovered: false }]);
});

test('the zeros after a load has ended count for nothing', async (context) => {
  const data = await importMinute(context, zeroBetween(50, 60), { finalZeros: 'load-ended' });
  assert.deepEqual(await data.query('SELECT seconds, throughput_per_s FROM performance'), [
    { seconds: 30, throughput_per_s: 1000 },
  ]);
  assert.deepEqual(await data.query('SELECT longest_gap_s FROM impact'), [{ longest_gap_s: 0 }]);
});

test('the time before and between two faults is not counted for them', async (context) => {
  const rates = [0, 1000, 400, 1000, 200, 900];
  const times = { injectAt: [20, 40], liftAt: [30, 50] };
  const data = await importMinute(context, (second) => rates[Math.floor(second / 10)], times);
  assert.deepEqual(await data.query('SELECT during_per_s, after_per_s, longest_gap_s FROM series_summary'), [
    { during_per_s: 300, after_per_s: 900, longest_gap_s: 0 },
  ]);
});

test('a fault within one interval has no throughput of its own', async (context) => {
  const data = await importMinute(context, () => 1000, { injectAt: 20.3, liftAt: 20.7 });
  assert.match(await formatRunResults(data), /not measured during it/);
  assert.deepEqual(await data.query('SELECT throughput_per_s FROM performance'), [
    { throughput_per_s: null },
  ]);
});

test('mean latency is weighted by requests, and percentiles are not averaged', async (context) => {
  const header = 'throughput,mean_ms,p99_ms';
  const data = await importMinute(context, (second) => (second < 40 ? [900, 1, 5] : [100, 11, 50]), {
    header,
  });
  assert.deepEqual(await data.query('SELECT mean_ms, p99_ms FROM performance'), [
    { mean_ms: 2, p99_ms: null },
  ]);
  assert.match(await performanceText(data), /Percentiles of intervals do not give those of a run/);
});

test('reads that continue do not hide that writes stopped', async (context) => {
  const cellsAt = (second: number) => [zeroBetween(20, 23)(second), zeroBetween(21, 29)(second)];
  const data = await importMinute(context, cellsAt, { header: 'reads_per_s,writes_per_s' });
  const { text } = await judgeLimits(data, { maxDisruptionS: 5 });
  assert.match(text, /write throughput is at zero for 8 s, expected at most 5 s/);
  assert.deepEqual(await data.query('SELECT longest_gap_s FROM impact'), [{ longest_gap_s: 2 }]);
});

test('a steady series passes a limit on its outage, unless its steps could hide a longer one', async (context) => {
  const data = await importMinute(context, () => 1000);
  assert.equal((await judgeLimits(data, { maxDisruptionS: 5 })).passed, true);
  assert.match(
    (await judgeLimits(data, { maxDisruptionS: 1.5 })).problems.join(),
    /inconclusive, because its steps of 1 s may hide an outage of 2 s/,
  );
  assert.match((await judgeLimits(data, { maxLost: 0 })).problems.join(), /inconclusive/);
});

test.for([
  ['a rise from none to 4%', 0, 40, false],
  ['a rise from 1% to 4%', 10, 40, false],
  ['a steady 1%', 10, 10, true],
  ['a steady 8%', 80, 80, false],
] as const)('a series with %s of failures', async ([, beforePerS, duringPerS, passes], context) => {
  const cellsAt = (second: number) => [1000, second >= 20 && second < 40 ? duringPerS : beforePerS];
  const data = await importMinute(context, cellsAt, { header: 'throughput,errors_per_s' });
  const { passed, problems } = await judgeLimits(data, { maxDisruptionS: 5 });
  assert.equal(passed, passes);
  if (!passes)
    assert.match(problems.join(), /inconclusive, because requests failed or were slow in steps of/);
});

test.for([
  ['a rise of 8 s counts in full', (second) => (second >= 20 && second < 28 ? 10 : 0), false],
  [
    'a bad warm-up excuses no rise',
    (second) => (second === 0 ? 500 : second >= 20 && second < 40 ? 30 : 0),
    false,
  ],
  [
    'a slightly bad warm-up excuses none either',
    (second) => (second < 3 ? 45 : second >= 20 && second < 50 ? 30 : 0),
    false,
  ],
  ['an empty cell is no failure', (second) => (second >= 20 && second < 50 ? 40 : ''), false],
  [
    'the time between two small bursts does not count',
    (second) => ([20, 26].includes(second) ? 40 : 0),
    true,
  ],
  [
    'a small burst does not make the usual failures count',
    (second) => (second >= 20 && second < 23 ? 45 : 1),
    true,
  ],
  ['nor does a large one', (second) => (second >= 20 && second < 23 ? 90 : 1), true],
] as [string, (second: number) => number | string, boolean][])(
  'in a series, %s',
  async ([, failedAt, passes], context) => {
    const data = await importMinute(context, (second) => [1000, failedAt(second)], {
      header: 'throughput,errors_per_s',
    });
    assert.equal((await judgeLimits(data, { maxDisruptionS: 5 })).passed, passes);
  },
);

test('a series passes no limit if more requests fail than before until its end', async (context) => {
  const cellsAt = (second: number) => [200, second >= 20 && second % 2 === 0 ? 2 : 0];
  const data = await importMinute(context, cellsAt, { header: 'throughput,errors_per_s' });
  const { problems } = await judgeLimits(data, { maxDisruptionS: 100 });
  assert.match(problems.join(), /inconclusive, because its last steps do not show that failures are as rare/);
});

test.for([
  ['a rise in four of its steps counts', (second) => (second >= 100 && second < 140 ? 30 : 0), 25, false],
  ['three clean steps show that a burst is over', (second) => (second === 160 ? 900 : 0), 40, true],
] as [string, (second: number) => number, number, boolean][])(
  'in a series with steps of 10 s, %s',
  async ([, failedAt, maxDisruptionS, passes], context) => {
    const cellsAt = (second: number) => (second % 10 === 0 ? [1000, failedAt(second)] : undefined);
    const options = { header: 'throughput,errors_per_s', seconds: 200, injectAt: 100 };
    const data = await importMinute(context, cellsAt, options);
    assert.equal((await judgeLimits(data, { maxDisruptionS })).passed, passes);
  },
);

test('failures that vary by chance between steps of 10 s do not count', async (context) => {
  const failedAt = (second: number) => (second >= 120 && second < 160 ? 0.9 : 0.4);
  const cellsAt = (second: number) => (second % 10 === 0 ? [100, failedAt(second)] : undefined);
  const options = { header: 'throughput,errors_per_s', seconds: 200, injectAt: 100 };
  const data = await importMinute(context, cellsAt, options);
  assert.equal((await judgeLimits(data, { maxDisruptionS: 25 })).passed, true);
});

test.for([
  ['throughput,write_p99_ms', [1000, 8], false],
  ['throughput,p90_ms', [1000, 8], false],
  ['throughput,p90_ms,p99_ms', [1000, 8, 9], true],
  ['reads_per_s,writes_per_s,p99_ms', [900, 100, 8], false],
  ['reads_per_s,writes_per_s,errors', [900, 100, 4], false],
  ['reads_per_s,writes_per_s,errors', [900, 100, 0], true],
  ['throughput,errors,timeouts', [1000, 0, 4], false],
  ['throughput,errors,timeouts', [1000, 5, 400], false],
  ['throughput,errors,timeouts', [1000, 5, 0], true],
  ['throughput,p99_ms,write_p99_ms', [1000, 8, 900], false],
  ['reads_per_s,writes_per_s,errors_per_s', [900, 100, 4], false],
  ['throughput,p50_ms,p98_ms', [1000, 8, 900], false],
  ['throughput,p75_ms,p99_ms,std_err', [1000, 8, 9, 3], true],
  ['throughput,p50_ms,p97.5_ms', [1000, 8, 900], false],
  ['throughput,p99_ms,p99.9_ms', [1000, 8, 900], true],
  ['throughput,success_pct', [1000, 0], false],
  ['throughput,change_pct', [1000, -60], false],
  ['throughput,error_rate_pct', [1000, 40], false],
  ['throughput,success_pct', [1000, 60], false],
] as [string, number[], boolean][])(
  'a series passes only if it keeps the harm that its file can show: %s of %j',
  async ([header, cells, passes], context) => {
    const data = await importMinute(context, () => cells, { header });
    const { passed, problems } = await judgeLimits(data, { maxDisruptionS: 5 });
    assert.equal(passed, passes);
    if (!passes) assert.match(problems.join(), /columns that its time series lacks/);
  },
);

test.for(['error_rate_pct', 'timeout_rate', 'success_pct', 'cpu'])(
  'a series whose unused column %s changes passes only if you ignore it',
  async (heading, context) => {
    const cellsAt = (second: number) => [1000, second >= 20 && second < 40 ? 40 : 1];
    const passes = async (columns?: string) => {
      const data = await importMinute(context, cellsAt, { header: `throughput,${heading}`, columns });
      return (await judgeLimits(data, { maxDisruptionS: 5 })).passed;
    };
    assert.deepEqual([await passes(), await passes(`ignore=${heading}`)], [false, true]);
  },
);

const twoDigits = (number: number) => String(number).padStart(2, '0');

test.for<[string, (second: number) => string, boolean]>([
  ['health', (second) => (second >= 20 && second < 40 ? 'down' : 'up'), false],
  ['status', (second) => (second >= 20 && second < 40 ? '503' : '200'), false],
  ['remark', (second) => (second === 20 ? 'lost quorum' : ''), false],
  ['health', () => 'up', true],
  ['status', () => 'failed', false],
  ['health', () => 'down', false],
  ['time_since_last_write_s', (second) => String(Math.max(0, second - 20)), false],
  ['date', (second) => `2027-01-15T14:03:${String(second).padStart(2, '0')}Z`, true],
  ['stddev', (second) => String(second % 7), true],
  ['ok_of_sent', (second) => `${500 + second}/1020`, false],
  ['elapsed_s', (second) => String(second), true],
  ['elapsed', (second) => `${Math.floor((second + 30) / 60)}:${twoDigits((second + 30) % 60)}`, true],
  ['time_since_last_success', (second) => `0:${twoDigits(Math.max(0, second - 20))}`, false],
  ['time_since_last_success_s', (second) => String(second >= 20 && second < 40 ? second - 20 : 0), false],
])('whether a series passes beside the unused column %s', async ([heading, wordAt, passes], context) => {
  const data = await importMinute(context, (second) => [1000, wordAt(second)], {
    header: `throughput,${heading}`,
    columns: 'time=unix_ts',
  });
  assert.equal((await judgeLimits(data, { maxDisruptionS: 5 })).passed, passes);
});

test.for([
  ['system', 'etcd,raft', undefined, true],
  ['batch', '10,100', 'parameters=batch', true],
  ['mode', 'sync,async', undefined, true],
  ['success_pct', '100,60', undefined, false],
  ['health', 'ok,failed', undefined, false],
  ['health', 'up,down', undefined, false],
  ['fsync', 'yes,no', 'parameters=fsync', true],
] as const)(
  'whether two series that differ in %s pass',
  async ([heading, values, columns, passes], context) => {
    const rows = values
      .split(',')
      .flatMap((value, index) =>
        Array.from({ length: 60 }, (_, second) => `db${index},${second},1000,${value}`),
      );
    const folder = temporaryFolder(context);
    const [path, out] = [join(folder, 'two.csv'), join(folder, 'data')];
    writeFileSync(path, `release,time_s,throughput,${heading}\n${rows.join('\n')}\n`);
    await ingest({ paths: [path], out, fault: 'backup', injectAt: 20, columns });
    const data = await openDataset(out);
    context.onTestFinished(() => data.close());
    assert.equal((await judgeLimits(data, { maxDisruptionS: 5 })).passed, passes);
  },
);

test('naming one column of failures does not hide another', async (context) => {
  const options = { header: 'throughput,errors,timeouts', columns: 'errors=timeouts' };
  const data = await importMinute(context, () => [1000, 400, 0], options);
  assert.match((await judgeLimits(data, { maxDisruptionS: 5 })).problems.join(), /its time series lacks/);
});

test('a series passes if you leave out the latency that it cannot keep', async (context) => {
  const options = { header: 'throughput,write_p99_ms', columns: 'ignore=write_p99_ms' };
  const data = await importMinute(context, () => [1000, 8], options);
  assert.equal((await judgeLimits(data, { maxDisruptionS: 5 })).passed, true);
});

test('a series whose throughput stays low passes no limit', async (context) => {
  const data = await importMinute(context, (second) => (second < 20 ? 1000 : 100));
  assert.match(
    (await judgeLimits(data, { maxDisruptionS: 100 })).problems.join(),
    /inconclusive, because service was worse .*throughput 10% for the last 40 s/,
  );
});

test('the page of a run says what its series shows', async (context) => {
  const [view] = await runViews(await importMinute(context, zeroBetween(20, 26)), ['minute'], 100);
  assert.match(view?.notes.join(' ') ?? '', /at zero throughput: 6 s .* no single requests to draw/);
});
