import assert from 'node:assert/strict';
import { test } from 'vitest';
import { judgeLimits } from '../../src/format/limits.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { statedTimes } from '../../src/ingest/stated-time.js';
import { withDataset } from '../../src/open/dataset.js';
import type { Queryable } from '../../src/results/core/query.js';
import { faultWindows } from '../../src/results/derived/fault-windows.js';
import { ingestLogs, readLog } from '../helpers/data/logs.js';
import { assertEachTells } from '../helpers/facts.js';

/** A minute at 20 requests a second, on a clock that begins at `zeroS`. Requests fail from 10 to 13 s, and from 40 to 45 s. */
function logFrom(zeroS: number) {
  const row = (s: number) => `${zeroS + s},2,${(s >= 10 && s < 13) || (s >= 40 && s < 45) ? 'fail' : 'ok'}\n`;
  return `due_s,latency_ms,outcome\n${Array.from({ length: 1200 }, (_, i) => row(i / 20)).join('')}`;
}

test('each of several faults gets its own answer, and the limit to itself', async (context) => {
  const folder = await ingestLogs(
    context,
    { 'a.csv': logFrom(0) },
    { fault: 'crash', injectAt: '10,40', liftAt: '25,55' },
  );
  await withDataset(folder, async (data) => {
    assert.match(
      await formatRunResults(data),
      /Fault 1, at 10 s: down for 3\.0 s\.\n {2}Fault 2, at 40 s: down for 5\.0 s\.\n {2}In all: down for 8\.0 s/,
    );
    const events = await data.query(
      `SELECT fault_no, time_s FROM events WHERE event IN ('fault_injected', 'fault_lifted') ORDER BY time_s`,
    );
    assert.deepEqual(events.map(Object.values), [
      [1, 10],
      [1, 25],
      [2, 40],
      [2, 55],
    ]);
    assert.equal((await judgeLimits(data, { maxDisruptionS: 6 })).passed, true);
    const longestS = (await faultWindows(data)).get('a')?.[1]?.disruption_s ?? 0;
    assert.equal(
      (await judgeLimits(data, { maxDisruptionS: longestS })).passed,
      true,
      'it may reach the limit',
    );
    assert.deepEqual((await judgeLimits(data, { maxDisruptionS: 4 })).problems, [
      'a: fault 2, at 40 s: down for 5.0 s, expected at most 4 s',
    ]);
    const lackingSecond: Queryable = {
      query: async <R extends object>(...query: Parameters<Queryable['query']>) =>
        (await data.query<R>(...query)).map((row) =>
          'fault_no' in row && row.fault_no === 2 ? { ...row, disruption_s: null } : row,
        ),
    };
    // a fault without a disruption of its own shows nothing, so the run is judged as a whole
    assertEachTells((await judgeLimits(lackingSecond, { maxDisruptionS: 6 })).problems, ['8.0 s', '6 s']);
  });
});

test('an outage that goes on into the next fault is judged as a whole', async (context) => {
  const folder = await ingestLogs(context, { 'a.csv': logFrom(0) }, { injectAt: [40, 43] });
  assert.equal((await withDataset(folder, (data) => judgeLimits(data, { maxDisruptionS: 4 }))).passed, false);
});

test('an outage is judged as a whole although service was back after an earlier fault', async (context) => {
  // no fault has more than 3 s of the 5 s from 40 to 45 s in its own time
  const folder = await ingestLogs(context, { 'a.csv': logFrom(0) }, { injectAt: [10, 40, 43] });
  const { problems } = await withDataset(folder, (data) => judgeLimits(data, { maxDisruptionS: 4 }));
  assertEachTells(problems, ['8.0 s', 'at most 4 s']);
});

test('two outages count together if service was not yet back for long at the second fault', async (context) => {
  const folder = await ingestLogs(context, { 'a.csv': logFrom(0) }, { injectAt: [10, 18] });
  const { problems } = await withDataset(folder, (data) => judgeLimits(data, { maxDisruptionS: 6 }));
  assertEachTells(problems, ['8.0 s', 'at most 6 s']);
});

test('each fault is held against its own lift', async (context) => {
  const stated = { fault: 'pause', injectAt: '10,40', liftAt: '25,45' };
  const text = await withDataset(
    await ingestLogs(context, { 'a.csv': logFrom(0) }, stated),
    formatRunResults,
  );
  assert.doesNotMatch(text, /Fault 1.*lifted/);
  assert.match(text, /Fault 2.*lifted/);
});

test('a comma separates times, unless it can only be a decimal one', () => {
  const read = (text: string, place = '--inject-at') =>
    statedTimes(text, place)
      .map((one) => one.text)
      .join(' ');
  assert.deepEqual(
    [
      '10,40',
      '10, 40',
      '1.5,40',
      '10,20,30',
      '12,5',
      '10,05',
      '14:03:10,5',
      '14:03:10,14:04:10',
      '1,5;2,5',
    ].map((text) => read(text)),
    ['10 40', '10 40', '1.5 40', '10 20 30', '12.5', '10.05', '14:03:10.5', '14:03:10 14:04:10', '1.5 2.5'],
  );
  assert.equal(read('10,40', 'mapping.csv, line 2'), '10.40');
});

test('all times count from the start of the load, unless they only fit the clock of the file, and a note tells which', async (context) => {
  const timesOf = async (zeroS: number, injectAt: number, liftAt: number) => {
    const { runs, notes } = await readLog(context, logFrom(zeroS), { injectAt, liftAt });
    assert.match(
      notes,
      new RegExp(`counted from the start of the load, which is at ${zeroS} s on the file’s clock`),
    );
    return [runs[0]!.inject_at_s, runs[0]!.lift_at_s];
  };
  assert.deepEqual(await timesOf(5, 3, 15), [3, 15]);
  assert.deepEqual(await timesOf(50, 55, 70), [5, 20]);
});

test('times that contradict each other are refused', async (context) => {
  for (const [injectAt, liftAt, message] of [
    ['40;10', undefined, /after the fault before it, at 40, received 10/],
    ['10;20', '25;30', /after the fault before it, at 25, received 20/],
    ['10', '20;30', /as many times as there are faults, 1, received 2/],
  ] as const)
    await assert.rejects(readLog(context, logFrom(0), { injectAt, liftAt }), message);
});

test('a time of day is on the clock of the file, or in the zone that is told', async (context) => {
  const injectedAt = async (first: string, second: string, injectAt: string, timeZone?: string) =>
    (await readLog(context, `sent,latency_ms\n${first},1\n${second},1\n`, { injectAt, timeZone })).runs[0]!
      .inject_at_s;
  assert.equal(await injectedAt('23:59:58', '00:00:03', '00:00:01'), 3);
  assert.equal(
    await injectedAt('2027-03-28 01:59:58', '2027-03-28 03:00:03', '03:00:01', 'Europe/Berlin'),
    3,
  );
});
