import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { subset } from '../../sharing/rewrite/subset.js';
import { judgeSides } from './compare.js';
import { loadSides } from './load-sides.js';
import { formatUntested } from './untested.js';

const TRIALS = [1, 2, 3];
const CRASH = { fault: 'crash', role: 'leader', injectAt: 10 };
/** The outage takes most of the time after the fault. */
const [FAULT_S, BACK_S, END_S] = [10, 24, 30];
const isDown = (second: number, backS = BACK_S) => second >= FAULT_S && second < backS;

/** By how much a request is slower than usual. */
type Slowdown = (second: number, kind: string, index: number) => number;
const EQUAL: Slowdown = () => 1.01;

/** Four of five requests are reads. During the outage they fail, or wait for its end. */
function log(slowdown: Slowdown, { start = 'due_s', waits = false, backS = BACK_S } = {}): string {
  const rows = TRIALS.flatMap((trial) =>
    Array.from({ length: 50 * END_S }, (_, i) => {
      const [second, kind] = [i / 50, i % 5 === 0 ? 'write' : 'read'];
      const waitMs = waits && isDown(second, backS) ? 1000 * (backS - second) : 0;
      const ms = waitMs + (5 + trial / 100) * slowdown(second, kind, i);
      return `${trial},${second},${ms},${!waits && isDown(second, backS) ? 'fail' : 'ok'},${kind}`;
    }),
  );
  return [`trial,${start},latency_ms,outcome,kind`, ...rows].join('\n');
}

function series(factor: number, hasOutage: boolean): string {
  const rows = TRIALS.flatMap((trial) =>
    Array.from({ length: END_S }, (_, second) =>
      hasOutage && isDown(second)
        ? `${trial},${second},0,`
        : `${trial},${second},100,${factor * (50 + trial)}`,
    ),
  );
  return ['trial,time_s,ops_per_sec,p95_ms', ...rows].join('\n');
}

const totals = (column: string, factor: number): string =>
  [`trial,ops_per_sec,${column}`, ...TRIALS.map((n) => `${n},${500 + n},${factor * (50 + n)}`)].join('\n');

/** Compares two files as datasets that have no requests. */
async function judged(context: TestContext, a: string, b: string, options = {}) {
  const datasetOf = async (name: string, text: string) => {
    const out = join(temporaryFolder(context), name);
    await subset(await ingestLogs(context, { 'runs.csv': text }, options), out, { operationsOfTrials: 0 });
    return out;
  };
  const sides = await loadSides([await datasetOf('a', a), await datasetOf('b', b)], {});
  const { judgements, untested } = judgeSides(sides, 0.1);
  const worse = judgements.flatMap(({ kind, ratios }) =>
    ratios.flatMap(({ verdict, measure, value }) =>
      verdict === 'worse' ? `${kind} ${measure} ${Math.round(value)}×` : [],
    ),
  );
  return { worse, untested };
}

const writesAfter: Slowdown = (second, kind) => (second >= BACK_S && kind === 'write' ? 10 : 1);
const writesBefore: Slowdown = (second, kind) => (second < FAULT_S && kind === 'write' ? 10 : 1);
const readTail: Slowdown = (_, __, index) => (index % 15 === 1 ? 10 : 1);

test.for([
  { name: 'nothing', slowdown: EQUAL, form: { waits: true }, first: undefined },
  { name: 'later writes', slowdown: writesAfter, form: {}, first: 'write since_median_ms 10×' },
  { name: 'later writes', slowdown: writesAfter, form: { waits: true }, first: 'write since_median_ms 10×' },
  {
    name: 'later writes',
    slowdown: writesAfter,
    form: { start: 'sent_s' },
    first: 'write since_median_ms 10×',
  },
  { name: 'earlier writes', slowdown: writesBefore, form: {}, first: 'write before_median_ms 10×' },
  { name: 'a twelfth of the reads', slowdown: readTail, form: {}, first: 'read before_p95_ms 10×' },
])('beside an outage with $form, $name got slower', async ({ slowdown, form, first }, context) => {
  const { worse, untested } = await judged(
    context,
    log(() => 1, form),
    log(slowdown, form),
    CRASH,
  );
  assert.deepEqual([worse[0], untested], [first, []]);
});

test('a slower time after the lift of the fault is found', async (context) => {
  const { worse } = await judged(context, log(EQUAL), log(writesAfter), { ...CRASH, liftAt: BACK_S });
  assert.deepEqual(worse, ['write after_median_ms 10×']);
});

test('a slower time before the lift is found, although more requests come after it', async (context) => {
  const writesUntilLift: Slowdown = (second, kind) =>
    second >= 14 && second < 18 && kind === 'write' ? 10 : 1;
  const shortOutage = { backS: 14 };
  const [a, b] = [log(EQUAL, shortOutage), log(writesUntilLift, shortOutage)];
  const { worse } = await judged(context, a, b, { ...CRASH, liftAt: 18 });
  assert.deepEqual(worse, ['write since_median_ms 10×']);
});

test.for(['p90_ms', 'p95_ms', 'p999_ms'])('a tenfold %s in a table is worse', async (column, context) => {
  const { worse } = await judged(context, totals(column, 1), totals(column, 10));
  assert.deepEqual(worse, [`request ${column} 10×`]);
});

test('the percentiles of a time series are compared, also beside an outage', async (context) => {
  const healthy = await judged(context, series(1, false), series(10, false));
  assert.deepEqual(healthy.worse, ['request typical_p95_ms 10×']);
  const crashed = await judged(context, series(1, true), series(10, true), CRASH);
  assert.ok(crashed.worse.includes('request before_p95_ms 10×'), crashed.worse.join());
  assert.ok(crashed.worse.includes('request since_p95_ms 10×'), crashed.worse.join());
});

test('totals of runs with a crash are compared as they are', async (context) => {
  const { worse } = await judged(context, totals('p95_ms', 1), totals('p95_ms', 10), CRASH);
  assert.deepEqual(worse, ['request p95_ms 10×']);
});

test('different percentiles are not tested', async (context) => {
  const other = await judged(context, totals('p95_ms', 1), totals('p99_ms', 10));
  assert.match(formatUntested(other.untested), /^1 .*"latency"/s);
});
