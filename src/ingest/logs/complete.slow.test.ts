import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';

const table = (header: string, ...rows: (string | number)[]) => `${[header, ...rows].join('\n')}\n`;

test('a closed loop lasts until its last answer, and an open one until its last request is due', async (context) => {
  const rows = ['1800000010,5,1,ok', '1800000010.5,3000,2,ok', '1800000011,5,1,fail', '1800000012,5,1,ok'];
  const { runs, notes } = await readLog(context, {
    'closed.csv': table('sent_s,latency_ms,client,outcome', ...rows),
    'open.csv': table('due_s,latency_ms,client,outcome', ...rows),
    'single.csv': table('due_s,latency_ms', '1800000010,5'),
  });
  assert.deepEqual(
    runs.map((run) => [run.arrivals, run.duration_s, run.offered_per_s, run.workers]),
    [
      ['closed', 3.501, null, 2],
      ['open', 2.001, 1.5, 2],
      ['open', 0.001, null, null],
    ],
  );
  assert.doesNotMatch(notes, /pgbench|neither read nor write|leave them out/);
});

test('a stated duration and stated workers hold, and requests after the end are told of', async (context) => {
  const log = table('sent_s,latency_ms,client', '10,5,1', '12,5,1');
  const longer = await readLog(context, log, { duration: 60, workers: 8 });
  assert.deepEqual([longer.runs[0]!.duration_s, longer.runs[0]!.workers], [60, 8]);
  assert.doesNotMatch(longer.notes, /stated 60 s/);
  const shorter = await readLog(context, log, { duration: 2 });
  assert.deepEqual([shorter.runs[0]!.duration_s, shorter.requests.length], [2, 2]);
  assert.match(shorter.notes, /2\.000 s.*stated 2 s/);
});

test('a load begins at 0 if its first request comes within a second, and otherwise with that request', async (context) => {
  const firsts = { a: '0.9', b: '1', c: '-0.5', d: '1800000000.25' };
  const { runs, column, facts } = await readLog(
    context,
    Object.fromEntries(
      Object.entries(firsts).map(([name, s]) => [`${name}.csv`, table('sent_s,latency_ms', `${s},100`)]),
    ),
  );
  const unixNs = 1_800_000_000_250_000_000n;
  assert.deepEqual(column('dueNs'), [900_000_000n, 0n, 0n, unixNs]);
  assert.deepEqual(
    facts.map(({ firstStartNs }) => firstStartNs),
    [0n, 0n, 0n, unixNs],
  );
  assert.deepEqual(
    runs.map(({ duration_s, started_at }) => [duration_s, started_at]),
    [
      [1.001, null],
      [0.101, null],
      [0.101, null],
      [0.101, '2027-01-15T08:00:00.250Z'],
    ],
  );
});

test('the zone of the dates places the run and its fault; without one, the start is not known', async (context) => {
  const log = (zone: string) => table('sent,latency_ms', `2027-01-15 09:00:00${zone},9000`);
  const { runs } = await readLog(
    context,
    {
      'a.csv': log('+01:00'),
      'b.csv': log('.000-0330'),
      'c.csv': log('Z'),
      'd.csv': log(' UTC'),
      'e.csv': log(''),
    },
    { injectAt: '09:00:02' },
  );
  assert.deepEqual(
    runs.map(({ started_at, inject_at_s }) => [started_at?.slice(11, 16), inject_at_s]),
    [
      ['08:00', 2],
      ['12:30', 2],
      ['09:00', 2],
      ['09:00', 2],
      [undefined, 2],
    ],
  );
});

test('whole seconds flag a run only if it has more than two requests a second', async (context) => {
  const log = (header: string, ...seconds: number[]) => table(header, ...seconds.map((s) => `${s},4`));
  const { runs, notes } = await readLog(context, {
    'a-starts.csv': log('sent_s,latency_ms', 5, 5, 6, 6, 6),
    'b-ends.csv': log('end_s,latency_ms', 5, 5, 6, 6, 6),
    'c-light.csv': log('sent_s,latency_ms', 5, 5, 6, 6),
    'd-exact.csv': table(
      'sent_s,latency_ms,kind',
      '5,4,read',
      '5,4,read',
      '5,4,read',
      '5,996,read',
      '5.004,996,put',
      '5.1,4,put',
    ),
    'e-mixed.csv': table('sent_s,latency_ms,kind', '5,1000,read', '5,1000,read', '5,1000,read', '5.1,4,put'),
  });
  assert.deepEqual(
    runs.map(({ run_flags }) => run_flags),
    ['whole_seconds', 'whole_seconds', null, null, null],
  );
  assert.doesNotMatch(notes, /k6/);
});

test('acknowledged writes are counted only if each request that was sent is a read or a write', async (context) => {
  const rows = ['0,1,write,ok', '1,1,write,ok', '2,1,write,unknown', '3,1,read,ok', '4,,,dropped'];
  const known = await readLog(context, table('due_s,latency_ms,kind,outcome', ...rows));
  assert.equal(known.facts[0]!.acknowledgedWrites, 2);
  assert.doesNotMatch(known.notes, /--values/);
  const unknown = await readLog(context, table('due_s,latency_ms,kind,outcome', ...rows, '5,1,login,ok'));
  assert.equal(unknown.facts[0]!.acknowledgedWrites, null);
  assert.match(unknown.notes, /1 request .*column kind: --values read=/);
});

test('a run in which nothing succeeded is read, unless its values may have been misread', async (context) => {
  const { requests } = await readLog(context, {
    'a.csv': table('sent_s,latency_ms,outcome', '0,1,timeout', '1,1,refused'),
    'b.csv': table('sent_s,latency_ms,error', '0,1,timeout'),
    'c.csv': table('metric_name,timestamp,metric_value,status', 'http_req_duration,1800000000001,1,0'),
  });
  assert.equal(requests.length, 4);
  const zeros = table('sent_s,latency_ms,status', '0,1,0');
  await assertUserError(readLog(context, zeros), /column status.*--values ok=0/);
  assert.deepEqual((await readLog(context, zeros, { values: 'ok=1' })).requests, ['request unknown 0-1']);
});

test('a log that ends with a long wait is asked for its duration', async (context) => {
  const notesOf = async (lastLatencyMs: number, options = {}) => {
    const log = `sent_s,latency_ms,outcome\n0,5,ok\n30,5,ok\n60,${lastLatencyMs},ok\n`;
    return (await readLog(context, log, options)).notes;
  };
  assert.match(await notesOf(1200), /sent nothing in its last 1\.2 s.*--duration/);
  assert.doesNotMatch(await notesOf(900), /sent nothing/);
  assert.doesNotMatch(await notesOf(4800, { duration: 61 }), /sent nothing/);
});
