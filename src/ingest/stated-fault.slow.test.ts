import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { readLog, writeFiles } from '../../test/helpers/data/logs.js';
import { TWO_WORKERS, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { openDuck, readFilesSql, runSql } from '../dataset/duck.js';
import { ingest } from './ingest.js';
import { GIVEN_AGAIN } from './stated-time.js';

const OVER_MIDNIGHT = 'sent,latency_ms\n2027-01-15T23:59:50+01:00,1\n2027-01-16T00:00:20+01:00,1\n';

test('the time of a fault is seconds, a time of day, an ISO time or Unix time', async (context) => {
  const unixS = Date.parse('2027-01-15T23:00:02.5Z') / 1000;
  for (const injectAt of [12.5, '00:00:02.5', '23:00:02.5Z', '2027-01-15T18:00:02.5-05:00', unixS]) {
    const { runs } = await readLog(context, OVER_MIDNIGHT, { fault: 'Crash', injectAt, liftAt: '20s' });
    assert.deepEqual([runs[0]!.fault, runs[0]!.inject_at_s, runs[0]!.lift_at_s], ['crash', 12.5, 20]);
  }
});

test('a time outside the load is refused with the span of the load', async (context) => {
  const refused = (options: object, message: RegExp) =>
    assertUserError(readLog(context, OVER_MIDNIGHT, options), message);
  await refused(
    { injectAt: '00:00:02Z' },
    /--inject-at: .* from 2027-01-15T22:59:50.000Z to 2027-01-15T23:00:20/,
  );
  await refused({ injectAt: 40 }, /lasted 30.002 s.*give the planned duration/);
  await refused({ injectAt: 20, liftAt: 10 }, /--lift-at: expected a time after/);
  await refused({ injectAt: 'noon' }, /--inject-at: expected seconds/);
  assert.equal(
    (await readLog(context, OVER_MIDNIGHT, { injectAt: 40, duration: 60 })).runs[0]!.inject_at_s,
    40,
  );
});

/** Ten requests a second for 6 s. */
function load(outcomeAt: (s: number) => string): string {
  const rows = Array.from({ length: 60 }, (_, i) => `${i / 10},5,read,${outcomeAt(i / 10)}\n`);
  return `due_s,latency_ms,kind,outcome\n${rows.join('')}`;
}

test('a mapping makes trials of logs, and compares a stated fault with the run without one', async (context) => {
  const outage = load((s) => (s >= 2 && s < 4 ? 'fail' : 'ok'));
  const folder = writeFiles(context, {
    'base.csv': load(() => 'ok'),
    'cut/2.csv': outage,
    'cut/10.csv': outage,
    'README.md': 'What we measured\n',
    'mapping.csv':
      'folder,scenario,fault,inject_at_s,lift_at_s,lift_at\nbase.csv,baseline,,,,\ncut,cable,pulled cable,2,4,yes\n',
  });
  const out = join(folder, 'dataset');
  const options = {
    paths: [folder],
    mapping: join(folder, 'mapping.csv'),
    database: 'MySQL',
    keepCopies: true,
    out,
  };
  const { runs, notes } = await ingest(options);
  assert.deepEqual(
    runs.map((run) => [run.run_id, run.trial, run.fault, run.database, run.fault_confirmed, run.consistency]),
    [
      ['base', 1, 'none', 'MySQL', null, null],
      ['cut/10', 2, 'pulled cable', 'MySQL', null, null],
      ['cut/2', 1, 'pulled cable', 'MySQL', null, null],
    ],
  );
  assert.match(notes.map(({ note }) => note).join(), /the column lift_at is not used/);
  using duck = await openDuck();
  const column = async (name: string, file: string, where: string) =>
    (
      await runSql<{ value: unknown }>(
        duck,
        `SELECT ${name} AS value FROM ${readFilesSql(join(out, file))} WHERE ${where}`,
      )
    ).map(({ value }) => value);
  assert.deepEqual(await column('downtime_s', 'results/impact.csv', 'true'), [0, 2, 2]);
  assert.deepEqual(await column('DISTINCT detail', 'events.csv', "event = 'fault_lifted'"), [
    'pulled cable, as stated',
  ]);
  assert.notDeepEqual(
    await column('ratio', 'performance_summary.csv', "fault = 'pulled cable' AND ratio IS NOT NULL"),
    [],
  );
});

test('the mapping states the fault of the 2022 benchmark’s files, and a table beside them is no run', async (context) => {
  const folder = writeFiles(context, {
    'stray.csv': 'time,latency\n1,2\n',
    'mapping.csv': 'folder,scenario,fault,duration_s,inject_at_s,lift_at_s\nmine,slow,cpu-limit,30,10,20\n',
  });
  writeOutputFiles(join(folder, 'mine'), TWO_WORKERS);
  const options = { paths: [folder], mapping: join(folder, 'mapping.csv'), out: join(folder, '../data') };
  const { runs } = await ingest(options);
  assert.deepEqual(
    runs.map((run) => [run.inject_at_s, run.lift_at_s, run.workers]),
    [[10, 20, 2]],
  );
  await assertUserError(ingest({ ...options, injectAt: 5 }), /--inject-at is for runs that neither/);
});

/** Ten requests a second for 40 s. */
function withMark(mark: string): string {
  const rows = Array.from({ length: 400 }, (_, i) => `${i / 10};4.5;ok\n`);
  return `due_s;latency_ms;outcome\n${rows.join('').replaceAll('.', mark)}`;
}

test.for([
  [{ injectAt: '10,25', liftAt: '20,75' }, /came at 10.25 s until 20.75 s/],
  [{ injectAt: `20${GIVEN_AGAIN}10` }, /came at 10 s/],
] as const)(
  'the times %j are of one fault, because a list does not fit',
  async ([options, note], context) => {
    assert.match((await readLog(context, withMark('.'), options)).notes, note);
  },
);

test('10,25 is two faults, unless the log has decimal commas', async (context) => {
  const timesIn = async (mark: string, injectAt: string) => {
    const [run] = (await readLog(context, withMark(mark), { injectAt })).runs;
    return run?.faults ? JSON.parse(run.faults).length : run?.inject_at_s;
  };
  assert.equal(await timesIn('.', '10,25'), 2);
  await assertUserError(timesIn(',', '10,25'), /write 10.25\. For two, write '10;25'/);
  assert.deepEqual([await timesIn(',', '10.25'), await timesIn(',', '10;25')], [10.25, 2]);
});

test.for([
  [{ injectAt: '10,25', liftAt: '20,5' }, [10.25, 20.5]],
  [{ injectAt: 10, liftAt: '20,25' }, [10, 20.25]],
  [{ injectAt: 10 }, [10, null]],
] as const)('the times %j have one reading, and get no note', async ([options, times], context) => {
  const { runs, notes } = await readLog(context, withMark('.'), options);
  assert.deepEqual([runs[0]?.inject_at_s, runs[0]?.lift_at_s], times);
  assert.doesNotMatch(notes, /came at/);
});
