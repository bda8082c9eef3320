import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import type { Dataset } from '../../src/dataset/open.js';
import { trialOutcome } from '../../src/figures/parts/timeline/text.js';
import { judgeLimits } from '../../src/format/limits.js';
import { outageTable } from '../../src/format/outage-table.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { ingest } from '../../src/ingest/ingest.js';
import type { RunOptions } from '../../src/ingest/stated-run.js';
import { openWithLateness } from '../../src/open/dataset.js';
import { DEFAULT_LATENESS } from '../../src/results/core/lateness.js';
import { impacts } from '../../src/results/derived/impacts.js';
import { timelineOf } from '../../src/results/runs/timeline.js';
import { singleRuns } from '../../src/results/runs/timeline-choice.js';
import { writeFiles } from '../helpers/data/logs.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

async function importLog(
  context: TestContext,
  text: string,
  options: RunOptions = {},
  lateness = DEFAULT_LATENESS,
): Promise<Dataset> {
  const out = join(temporaryFolder(context), 'data');
  await ingest({ paths: [join(writeFiles(context, { 'run.txt': text }), 'run.txt')], out, ...options });
  const data = await openWithLateness(out, lateness);
  context.onTestFinished(() => data.close());
  return data;
}

async function titleOf(data: Dataset): Promise<string> {
  const { rows } = await timelineOf(data, await singleRuns(data, ['run']));
  return rows.map(trialOutcome).join().replaceAll('\u00a0', ' ');
}

function lines(first: number, last: number, lineAt: (second: number) => string): string {
  return Array.from({ length: last - first + 1 }, (_, i) => `${lineAt(first + i)}\n`).join('');
}

const CRASH = { fault: 'crash', role: 'leader', injectAt: 10 } as const;
const SYSBENCH = lines(1, 12, (second) => `[ ${second}s ] thds: 8 tps: 500.00 qps: 900.00 err/s: 0.00`);
const SYSBENCH_BANNER = 'Running the test with following options:\nNumber of threads: 8\n';
const pgbenchLine = (second: number, rate = 500) =>
  `progress: ${second.toFixed(1)} s, ${rate} tps, lat 2.0 ms`;
const PGBENCH = lines(1, 12, pgbenchLine);
const ABORT = 'pgbench: error: client 0 aborted in command 4 (SQL) of script 0; perhaps the backend died\n';

test.for<[string, string, RunOptions?]>([
  ['sysbench with FATAL', `${SYSBENCH}FATAL: Lost connection to MySQL server\n`],
  ['sysbench without a summary', SYSBENCH_BANNER + SYSBENCH],
  ['sysbench short of its planned end', SYSBENCH_BANNER + SYSBENCH, { duration: 60, liftAt: 30 }],
  ['the stderr of pgbench', PGBENCH + ABORT],
  ['pgbench without a summary', `pgbench (17.2)\n${PGBENCH}`],
  [
    'pgbench with a summary',
    `${PGBENCH}${ABORT}transaction type: x\nduration: 60 s\nnumber of transactions actually processed: 6000\ntps = 500.0 (without initial connection time)\n`,
  ],
])('a tool that died has no throughput for the fault: %s', async ([, text, options], context) => {
  const data = await importLog(context, text, { ...CRASH, ...options });
  assert.match(await formatRunResults(data), /ended early.*500\/s before the fault, not measured during it/s);
  assert.match(await titleOf(data), /^500\/s before, (48 s without data, )?the load tool ended early$/);
  assert.deepEqual(await data.query('FROM performance'), []);
});

test.for<[string, string, RunOptions?]>([
  ['the stderr of pgbench', PGBENCH],
  ['one client of pgbench aborted', lines(1, 5, pgbenchLine) + ABORT + lines(6, 12, pgbenchLine)],
  ['its length is stated', SYSBENCH_BANNER + SYSBENCH, { duration: 12 }],
  ['it goes on long after the fault', `pgbench (17.2)\n${lines(1, 30, pgbenchLine)}`],
  ['the fault was lifted', SYSBENCH_BANNER + SYSBENCH, { liftAt: 11 }],
])('a log without a summary is measured: %s', async ([, text, options], context) => {
  const data = await importLog(context, text, { ...CRASH, ...options });
  assert.equal(await titleOf(data), '500/s before, 500/s during');
});

test('a late progress line covers the whole stall', async (context) => {
  const text = `${lines(1, 10, pgbenchLine)}${pgbenchLine(22.4, 16.1)}\n${lines(23, 30, pgbenchLine)}`;
  const data = await importLog(context, text, { ...CRASH, liftAt: 22.4 });
  assert.deepEqual(await data.query('SELECT during_per_s, missing_s FROM series_summary'), [
    { during_per_s: 16.1, missing_s: 0 },
  ]);
});

const ESTIMATE = 'est completion in 9 seconds ';

/** Connects for 3 s, does 1,000 reads/s until 23 s, and none until 26 s. */
function ycsbLog(whileBusy: string, atEnd: string, cleanupS: number): string {
  const cleanup = `[CLEANUP: Count=1, Max=${cleanupS * 1e6}, Min=1, Avg=1]`;
  return [
    lines(0, 3, (second) => `${second} sec: 0 operations; ${whileBusy}`),
    lines(
      4,
      23,
      (second) => `${second} sec: ${second - 3}000 operations; 1000 current ops/sec; ${whileBusy}`,
    ),
    lines(24, 25, (second) => `${second} sec: 20000 operations; 0 current ops/sec; ${atEnd}`),
    `26 sec: 20000 operations; 0 current ops/sec; ${atEnd}${cleanup}\n`,
    '[OVERALL], RunTime(ms), 26000\n[OVERALL], Throughput(ops/sec), 769.2\n[READ], Operations, 20000\n',
  ].join('');
}

const STEADY = '1,000/s before, 1,000/s during';
const DOWN = '1,000/s before, 813/s during, ≥ 3 s at zero';

test.for([
  ['all operations are done', ycsbLog(ESTIMATE, '', 0), STEADY],
  ['a time-limited run closes its clients', ycsbLog('', '', 3), STEADY],
  ['a time-limited run ends in an outage', ycsbLog('', '', 0.01), DOWN],
  ['operations are left in an outage', ycsbLog(ESTIMATE, ESTIMATE, 0.01), DOWN],
])('YCSB’s first and last lines, if %s', async ([, text = '', title], context) => {
  assert.equal(await titleOf(await importLog(context, text, CRASH)), title);
});

/** One minute at 20 requests/s. */
const requestLog = (latencyMsAt: (second: number) => number): string =>
  `sent_s,latency_ms,outcome\n${lines(0, 1199, (i) => `${i / 20},${latencyMsAt(i / 20)},ok`)}`;

test.for([
  ['every request', () => 2000],
  ['75 % of the requests', (second: number) => (second % 1 < 0.25 ? 900 : 2000)],
] as const)(
  'a log in which %s took long has no outage, and passes no limit',
  async ([which, latency], context) => {
    const data = await importLog(context, requestLog(latency));
    assert.deepEqual(await data.query('SELECT disruption_s, recovered FROM impact'), [
      { disruption_s: null, recovered: null },
    ]);
    assert.equal(await titleOf(data), `${which} took over 1 s`);
    assert.match(await formatRunResults(data), new RegExp(`^run:\n  ${which} took over 1 s`, 'i'));
    assert.equal((await outageTable(data)).rows[0]?.['outage'], `${which} took over the latency threshold`);
    const { problems } = await judgeLimits(data, { maxDisruptionS: 100 });
    assert.match(problems.join(), /inconclusive, because .* took over the latency threshold.*--late-after/);
  },
);

test('a log that becomes slow after a healthy period has not recovered', async (context) => {
  const data = await importLog(
    context,
    requestLog((second) => (second < 10 ? 5 : 2000)),
  );
  assert.equal((await impacts(data))[0]?.runs[0]?.recovered, false);
});

/** 100 workers, each of which sends its next request `thinkMs` after the last is answered. */
function closedLoopLog(latencyMsAt: (ms: number) => number, thinkMs = 0, untilMs = 60_000): string {
  let text = 'sent_s,latency_ms,outcome,worker\n';
  for (let ms = 0; ms < untilMs; ms += latencyMsAt(ms) + thinkMs)
    text += lines(1, 100, (worker) => `${ms / 1000},${latencyMsAt(ms)},ok,${worker}`);
  return text;
}

const slowedByFault = (ms: number) => (ms >= 10_000 && ms < 25_000 ? 2700 : 100);
/** No request is sent between 19.95 and 30 s. The last one before that is slow, but in time. */
const pausedLog = (column: string) =>
  requestLog((second) => (second === 19.95 ? 2900 : 5))
    .replace(/^2\d[.,].*\n/gm, '')
    .replace('sent_s', column);

test.for([
  ['the last responses of a steady load', requestLog(() => 2500), {}, 0],
  ['workers that wait together', closedLoopLog(() => 2800), {}, 0],
  ['workers that think between requests', closedLoopLog(() => 2000, 300), {}, 0],
  ['workers that a fault slows', closedLoopLog(slowedByFault, 200), CRASH, 0],
  ['a closed loop that pauses beyond its last response', pausedLog('sent_s'), {}, 10.05],
  ['an open loop that pauses', pausedLog('due_s'), {}, 10.05],
] as const)('under a threshold of 3 s, the outage of %s', async (row, context) => {
  const [, log, options, outageS] = row;
  const data = await importLog(context, log, options, { afterS: 3 });
  assert.deepEqual(await data.query('SELECT disruption_s, recovered FROM impact'), [
    { disruption_s: outageS, recovered: true },
  ]);
});

test('an open loop does not wait for a response, however high the threshold', async (context) => {
  const data = await importLog(context, pausedLog('due_s').replace(',2900,', ',12000,'), {}, { afterS: 15 });
  assert.deepEqual(await data.query('SELECT disruption_s FROM impact'), [{ disruption_s: 10.05 }]);
});

test('a load that dies at the fault fails a limit, whatever the threshold', async (context) => {
  const log = closedLoopLog(() => 100, 0, 10_000);
  const data = await importLog(context, log, { ...CRASH, duration: 60 }, { afterS: 3 });
  const { problems } = await judgeLimits(data, { maxDisruptionS: 5, lateAfterS: 3 });
  assert.match(problems.join(), /not recovered: down for ≥ 50 s, expected at most 5 s/);
});
