import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import type { Queryable } from '../results/core/query.js';
import type { LimitedRun } from '../results/derived/limits.js';
import { judgeLimits, type Limits } from './limits.js';

const of = (scenario: string) => ({ fault: 'pause', target_role: 'leader', scenario }) as const;
const outage = { fromS: 5, toS: 9 };
/** Has a downtime of 2 s. `LOSS` takes 10 of its writes. */
const short = { durationS: 12, perS: 20, outage: { fromS: 3, toS: 5.98 } };
const LOSS = { lost: { fromS: 2, toS: 3 } };
const data = await openDatasetOfLoads(afterFile, {
  calm: { verify: {} },
  down: { outage, unknown: 3, verify: {}, run: of('down') },
  // 1,202 of the requests are due over 1 s before the outage ends, at 100 a second
  long: { durationS: 22, outage: { fromS: 2, toS: 15.015 }, verify: {}, run: of('long') },
  endless: { outage: { fromS: 5, toS: 20 }, verify: {}, run: of('endless') },
  closed: { outage, arrivals: 'closed', run: of('closed') },
  'closed-writes': {
    outage: { fromS: 5, toS: 5.001 },
    failing: { fromS: 5, toS: 13, only: 'write' },
    arrivals: 'closed',
    run: of('writes'),
  },
  unread: { outage, verify: { unread: 7 }, run: of('unread') },
  lossy: { ...short, verify: LOSS, run: of('lossy') },
  'lossy-repeated': { ...short, verify: LOSS, run: { ...of('lossy'), repeated: true } },
  'slow-repeated': { ...short, verify: {}, run: { ...of('slow'), repeated: true } },
  calibration: { ...short, run: of('calibration') },
  missed: { ...short, verify: {}, run: { ...of('missed'), fault_confirmed: false } },
  failed: { ...short, run: { ...of('failed'), status: 'failed', status_reason: 'no disk' } },
});

test('a run passes a limit only if it shows that it keeps it', async () => {
  const judged = (run: string) => judgeLimits(data, { maxDowntimeS: 20, maxLost: 0 }, run);
  for (const run of ['calm', 'down']) assert.equal((await judged(run)).passed, true, run);
  for (const [run, why] of Object.entries({
    endless: /still worse when the load ended: 80 % .* 0 % before the fault/,
    unread: /inconclusive.* 7 acknowledged writes are unreadable.*read: timeout/,
    closed: /inconclusive.*no read could verify/,
  })) {
    const { passed, text } = await judged(run);
    assert.equal(passed, false, run);
    assert.match(text, why);
  }
});

test('a downtime just above its limit is not printed as the limit', async () => {
  const textOf = async (limits: Limits) => (await judgeLimits(data, limits, 'long')).text;
  assert.match(await textOf({ maxDowntimeS: 12 }), /downtime 12\.02 s.* 12 s/);
  assert.match(await textOf({ maxDowntimeS: 11 }), /downtime 12 s.* 11 s/);
});

test('without limits, all runs pass and nothing is told', async () => {
  for (const limits of [{}, { maxLost: undefined }])
    assert.deepEqual(await judgeLimits(data, limits), { passed: true, problems: [], text: '' });
});

/** Asserts that the run passes, or that it fails for one reason, which matches `why`. */
async function assertJudged(run: string, limits: Limits, why: RegExp | 'passes', of: Queryable = data) {
  const { passed, problems } = await judgeLimits(of, limits, run);
  assert.deepEqual([passed, problems.length], why === 'passes' ? [true, 0] : [false, 1], problems.join());
  if (why !== 'passes') assert.match(problems[0]!, why);
}

test('each limit is checked by itself, and a run may reach it', async () => {
  await assertJudged('lossy', { maxDowntimeS: 2 }, 'passes');
  await assertJudged('lossy', { maxDowntimeS: 1.9 }, /^lossy: downtime 2\.0 s.* 1\.9 s/);
  await assertJudged('lossy', { maxLost: 10 }, 'passes');
  await assertJudged('lossy', { maxLost: 9 }, /^lossy: 10 lost writes.* 9/);
  await assertJudged('endless', { maxLost: 0 }, /still worse/);
  await assertJudged('unread', { maxDowntimeS: 20 }, /7 .*unreadable/);
  await assertJudged('lossy', { maxDisruptionS: 3.1 }, 'passes');
  await assertJudged('lossy', { maxDisruptionS: 2.9 }, /^lossy: down for 3\.0 s.* 2\.9 s/);
});

test('a closed loop is judged by the longest gap of its reads, or of its writes', async () => {
  await assertJudged('closed', { maxDowntimeS: 4.1 }, 'passes');
  await assertJudged('closed', { maxDowntimeS: 3.9 }, /without .* 4\.0 s/);
  await assertJudged('closed-writes', { maxDowntimeS: 8.1 }, 'passes');
  await assertJudged('closed-writes', { maxDowntimeS: 7.9 }, /without reads or writes 8\.0 s/);
});

test('a repeated run only counts if it lost writes, and a calibration does not count', async () => {
  await assertJudged('lossy-repeated', { maxLost: 0 }, /10 lost writes/);
  await assertJudged('lossy-repeated', { maxLost: 10, maxDowntimeS: 1 }, 'passes');
  await assertJudged('slow-repeated', { maxDowntimeS: 1 }, 'passes');
  await assertJudged('calibration', { maxDowntimeS: 1 }, 'passes');
});

test('a run that failed, or whose fault was not confirmed, keeps no limit', async () => {
  await assertJudged('failed', { maxDowntimeS: 60, maxLost: 0 }, /inconclusive.*failed/);
  await assertJudged('missed', { maxDowntimeS: 60, maxLost: 0 }, /not confirmed/);
});

test('a campaign that stopped at a failed run does not pass, until that run is made again', async (context) => {
  const tried = {
    ...short,
    run: { ...of('a'), status: 'failed', status_reason: 'no node', repeated: true },
  } as const;
  const good = { ...short, verify: {}, run: of('a') };
  const judged = async (loads: Parameters<typeof openDatasetOfLoads>[1]) =>
    (await judgeLimits(await openDatasetOfLoads(context, loads), { maxLost: 0 })).problems;
  assert.deepEqual(await judged({ 'a-t1': good, 'a-t2-a1': tried }), [
    'a-t2-a1: inconclusive, because the run failed',
  ]);
  assert.deepEqual(await judged({ 'a-t2': good, 'a-t2-a1': tried }), []);
});

test('of all runs, each one that exceeds a limit is named', async () => {
  const { passed, problems } = await judgeLimits(data, { maxDowntimeS: 10 });
  assert.deepEqual(
    [passed, [...new Set(problems.map((problem) => problem.split(':')[0]))]],
    [false, ['endless', 'failed', 'long', 'missed', 'unread']],
  );
});

const calmWith = (measures: Partial<LimitedRun>): Queryable => ({
  ...data,
  query: async <R extends object>(...query: Parameters<Queryable['query']>) =>
    (await data.query<R>(...query)).map((row) => ({ ...row, ...measures })),
});

test('what was not measured keeps no limit, and neither do writes that were not all read back', async () => {
  const limits = { maxDowntimeS: 60, maxLost: 0 };
  const cannotTell = (why: RegExp, measures: Partial<LimitedRun>, of: Limits = limits) =>
    assertJudged('calm', of, new RegExp(`inconclusive.*${why.source}`), calmWith(measures));
  await cannotTell(/due/, { downtime_s: null, longest_gap_s: null, longest_down_s: null });
  await cannotTell(/no requests/, { disruption_s: null }, { maxDisruptionS: 60 });
  await cannotTell(/no keys/, { lost_writes: null });
  await cannotTell(/verify 1 acknowledged write/, { verified_writes: 999, unverified_writes: 1 });
  await cannotTell(/no write was acknowledged/, { verified_writes: 0 });
  await cannotTell(/after the deadline/, { lost_writes: 7, abandoned_writes: 5 }, { maxLost: 10 });
  await cannotTell(/recovered/, { recovered: false }, { maxLost: 0 });
  // a load that overwrites its keys, or has none, can still keep a limit of time
  await assertJudged('calm', { maxDisruptionS: 1 }, 'passes', calmWith({ unverified_writes: 999 }));
});

const NO_LOSS = { maxLost: 0 };
const NO_TIMES = { disruption_s: null, downtime_s: null, longest_gap_s: null, longest_down_s: null };
const PAUSED = { fault: 'pause', fault_confirmed: true, healthy_before: true };

test.for<[string, Partial<LimitedRun>, Limits]>([
  ['its outage is just the limit', { disruption_s: 3 }, { maxDisruptionS: 3 }],
  ['it only lacks what has no limit', NO_TIMES, NO_LOSS],
  ['its imported fault has no evidence', { ...PAUSED, fault_confirmed: null, source: 'imported' }, NO_LOSS],
  ['it gave writes up, but lost none', { abandoned_writes: 5 }, NO_LOSS],
  ['it lost half of its writes, which is allowed', { lost_writes: 5, verified_writes: 5 }, { maxLost: 5 }],
])('a run passes if %s', ([, measures, limits]) =>
  assertJudged('calm', limits, 'passes', calmWith(measures)),
);

test.for<[RegExp, Partial<LimitedRun>]>([
  [/incomplete: killed$/, { status: 'partial', status_reason: 'killed\nby a signal' }],
  [/only its totals/, { only_totals: true }],
  [/incomplete$/, { status: 'partial', status_reason: null }],
  [/not confirmed.*confirm\(\)/, { ...PAUSED, fault_confirmed: null }],
  [/not confirmed$/, { ...PAUSED, fault_confirmed: false }],
  [/no second before/, { ...PAUSED, healthy_before: null }],
  [/failed even before/, { ...PAUSED, healthy_before: false, recovered: null, disruption_s: null }],
  [/recovered/, { ...PAUSED, recovered: null, disruption_s: null }],
  [/recovered/, { healthy_before: false, recovered: false }],
  [
    / 3 acknowledged writes are unreadable/,
    { verified_writes: 3, unverified_writes: 3, unreadable_writes: 3 },
  ],
])('a run that lost no write still fails for the one reason %s', ([why, measures]) =>
  assertJudged('calm', NO_LOSS, why, calmWith(measures)),
);

test('the return of a node has each limit of time to itself', async () => {
  const returned = calmWith({ return_disruption_s: 8, return_downtime_s: 4, return_ending: 'back' });
  await assertJudged('calm', { maxDisruptionS: 8, maxDowntimeS: 4 }, 'passes', returned);
  await assertJudged(
    'calm',
    { maxDisruptionS: 7 },
    /return .* disrupted for 8\.0 s, expected at most 7 s/,
    returned,
  );
  await assertJudged(
    'calm',
    { maxDowntimeS: 3 },
    /return .* downtime 4\.0 s, expected at most 3 s/,
    returned,
  );
  const closedLoop = calmWith({ return_disruption_s: 8, return_downtime_s: null, return_ending: 'back' });
  await assertJudged('calm', { maxDowntimeS: 7 }, /return .* 8\.0 s, expected at most 7 s/, closedLoop);
});

test.for<[string, RegExp]>([
  ['worse', /return of its node: not recovered$/],
  ['too short', /return of its node: recovery unclear$/],
  ['unclear', /return of its node: recovery unclear, because .* higher rate/],
])('a return whose ending is “%s” keeps no limit', async ([ending, why]) => {
  const measures = { return_disruption_s: 0, return_ending: ending } as Partial<LimitedRun>;
  await assertJudged('calm', { maxLost: 0 }, why, calmWith(measures));
});
