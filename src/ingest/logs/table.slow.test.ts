import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { test } from 'vitest';
import { readLog, writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { literal, openDuck } from '../../dataset/duck.js';

const HEADER = 'sent_s,latency_ms,kind,outcome\n';
const ROWS = '0,4.25,read,ok\n0.5,1000,write,unknown\n1.25,2,write,fail\n';
const TABLE = HEADER + ROWS;
const REQUESTS = ['read ok 0-4', 'write unknown 500-1500', 'write fail 1250-1252'];

const SAVED_AS: Record<string, string | Buffer> = {
  'plain CSV': TABLE,
  'rows out of order':
    HEADER +
    ROWS.split(/(?<=\n)/)
      .reverse()
      .join(''),
  'semicolons and decimal commas': `sep=;\n${TABLE.replaceAll(',', ';').replaceAll('.', ',').replace('1000', '1.000,0')}`,
  'a title, headings in words, and totals': `Test of Monday,,,\n\nSent (s),Latency (ms),Kind,Outcome\n${ROWS.toUpperCase()},,,\nTotal,1006.25,,\n`,
  'UTF-16 with tabs and CRLF': Buffer.from(
    `\ufeff${TABLE.replaceAll(',', '\t').replaceAll('\n', '\r\n')}`,
    'utf16le',
  ),
  'UTF-16 with the high byte first': Buffer.from(`\ufeff${TABLE}`, 'utf16le').swap16(),
  'bars, and the line ends of an old Mac': TABLE.replaceAll(',', '|').replaceAll('\n', '\r'),
  'blanks between the cells': TABLE.replaceAll(',', ' '),
  'two files that were joined': TABLE.replace('ok\n', `ok\n  \n${HEADER}`),
  'quoted decimal commas': `${HEADER}0,"4,25",read,ok\n"0,5","1.000,0",write,unknown\n"1,25",2,write,fail\n`,
  'marks for thousands': `${HEADER}0,4.25,read,ok\n0.5,"1,000.0",write,unknown\n1.25,2,write,fail\n`,
  'starts and ends in ns':
    'start_ns,end_ns,kind,outcome\n0,4250000,read,ok\n500000000,1500000000,write,unknown\n1250000000,1252000000,write,fail\n',
  'gzip with a byte-order mark and blanks': gzipSync(`\ufeff${TABLE.replaceAll(',', ', ')}`),
  'ISO times in several zones, and a quoted line break':
    'started_at,latency_us,op,error\n2027-01-15T09:00:00+01:00,4250,GET,\n2027-01-15T08:00:00.5Z,1000000,PUT,"timed\nout"\n2027-01-15 03:00:01.25-05:00,2000,PUT,connection refused\n',
  'JSON Lines with ends and HTTP statuses':
    '{"end_ms":1800000000004.25,"latency_ms":4.25,"method":"GET","status":200}\n{"end_ms":1800000001500,"latency_ms":1000,"method":"PUT","status":500}\n{"end_ms":1800000001252,"latency_ms":2,"method":"PUT","status":503}',
};

for (const [form, content] of Object.entries(SAVED_AS)) {
  test(`a table gives the same requests: ${form}`, async (context) => {
    const { requests, column } = await readLog(context, content);
    assert.deepEqual([requests, column('latencyMs')], [REQUESTS, [4.25, 1000, 2]]);
  });
}

test('the numbers of a file tell whether a comma or a point marks their decimals', async (context) => {
  const LATENCIES_MS: [string, number[]][] = [
    ['sent_s,latency_ms\n0,1.250', [1.25]],
    ['sent_s;latency_ms\n0;4,25\n1;1.250', [4.25, 1250]],
    ['sent_s;latency_ms\n0;4.25\n1;1,250', [4.25, 1250]],
    ['sent_s;latency_ms\n0;+4,25', [4.25]],
    ['sent_s;latency_ms\n0;1,000.5', [1000.5]],
    ['sent_s;latency_ms\n0;1234,567', [1234.567]],
    ['sent_s;latency_ms\n0;4,25E+01', [42.5]],
    ['sent_s;latency_us\n0;12.500.000\n1;1.250', [12_500, 1.25]],
    ['sent_s;latency_ns\n0,5;2.000', [0.002]],
  ];
  const files = LATENCIES_MS.map(([log], i) => [`${i}.csv`, log]);
  const { column } = await readLog(context, Object.fromEntries(files));
  assert.deepEqual(
    column('latencyMs'),
    LATENCIES_MS.flatMap(([, ms]) => ms),
  );
});

test('the lines of a file are counted as an editor shows them', async (context) => {
  const { lines } = await readLog(context, {
    'a.csv': TABLE.replaceAll('\n', '\r'),
    'b.csv': Buffer.from(`\ufeff${TABLE}`, 'utf16le'),
    'c.csv.gz': gzipSync(TABLE.replace('ok\n', 'ok\n  \n')),
  });
  assert.deepEqual(lines, [
    [4, 3, 1, 0],
    [4, 3, 1, 0],
    [5, 3, 2, 0],
  ]);
});

test('Parquet is read, with its own type of time', async (context) => {
  const folder = writeFiles(context, { 'a.csv': TABLE });
  using duck = await openDuck();
  await duck.connection.run(
    `COPY (SELECT to_timestamp(1800000000 + sent_s) AS sent, * EXCLUDE sent_s FROM ${literal(join(folder, 'a.csv'))}) TO ${literal(join(folder, 'a.parquet'))}`,
  );
  const { requests, runs, lines } = await readLog(context, readFileSync(join(folder, 'a.parquet')));
  assert.deepEqual(lines, [[3, 3, 0, 0]]);
  assert.deepEqual([requests, runs[0]!.started_at], [REQUESTS, '2027-01-15T08:00:00.000Z']);
});

test('due times make an open loop, and the clients are counted', async (context) => {
  const { runs, requests } = await readLog(
    context,
    'due_s,latency_ms,client,outcome\n0,5,ann,ok\n0.1,,,dropped\n0.2,5,bob,ok\n',
  );
  assert.deepEqual([runs[0]!.arrivals, runs[0]!.workers, runs[0]!.offered_per_s], ['open', 2, 10]);
  assert.deepEqual(requests, ['request ok 0-5', 'request dropped 100', 'request ok 200-205']);
  assert.equal((await readLog(context, TABLE)).runs[0]!.arrivals, 'closed');
});

test('with due times, the latency counts from them, and the start gives the lag', async (context) => {
  const { requests, column, runs } = await readLog(context, {
    'a.csv': 'due_ms,sent_ms,latency_ms\n0,3,10\n',
    'b.csv': 'due_ms,sent_ms,end_ms,latency_ms\n0,3,10,7\n',
    'c.csv': 'due_ms,sent_ms,latency_ms\n0,0,10\n',
  });
  assert.deepEqual(requests, ['request ok 0-10', 'request ok 0-10', 'request ok 0-10']);
  assert.deepEqual(column('lagMs'), [3, 3, 0]);
  assert.ok(runs.every(({ arrivals }) => arrivals === 'open'));
});

test('Unix times keep their microseconds, and small times their nanoseconds', async (context) => {
  const { column } = await readLog(context, {
    'a.csv': 'sent_s,latency_ms\n1800000000.000001,0.000001\n',
    'b.csv': 'sent_ns,latency_ms\n1800000000000000001,1\n',
    'c.csv': 'sent_s,latency_ms\n0.000000001,1\n',
  });
  assert.deepEqual(column('dueNs'), [1_800_000_000_000_001_000n, 1_800_000_000_000_000_001n, 1n]);
  assert.equal(column('latencyMs')[0], 0.000001);
});

test('--columns outweighs the headings, and columns that are not used are named', async (context) => {
  const log = 'due_s,Began At,took_s,latency_ms,kind,Verb,host\n7,0,4,9,read,put,a\n';
  const { requests, runs, notes, unused } = await readLog(context, log, {
    columns: 'start=began_at:s,latency=took_s:ms,kind=verb',
  });
  assert.deepEqual([requests, runs[0]!.arrivals], [['write ok 0-4'], 'closed']);
  assert.deepEqual(unused, ['due_s', 'latency_ms', 'kind', 'host']);
  assert.match(notes, /no column outcome/);
  assert.doesNotMatch((await readLog(context, TABLE)).notes, /not used|--columns/);
  await assertUserError(readLog(context, log, { columns: 'kind=op' }), /no column op/);
});

test('clients keep their numbers, and are numbered if they have names', async (context) => {
  const { column } = await readLog(context, {
    'a.csv': 'sent_s,latency_ms,client\n0,1,7\n1,1,\n',
    'b.csv': 'sent_s,latency_ms,client\n0,1,7-b\n1,1,7-a\n',
  });
  assert.deepEqual(column('client'), [7, null, 0, 1]);
});

test('quotes, blanks and capitals in the headings do not matter', async (context) => {
  const { requests } = await readLog(context, {
    'a.csv': 'latency_ms, "sent"\n4, 2027-01-15T09:00:00Z\n',
    'b.jsonl': '{"sent_s":0,"latency_ms":4,"Error":"timeout"}\n',
  });
  assert.deepEqual(requests, ['request ok 0-4', 'request unknown 0-4']);
});

test('in JSON, an error counts although the first rows have none', async (context) => {
  const log = (name: string) =>
    `${'{"sent_s":0.5,"latency_ms":1}\n'.repeat(3000)}{"sent_s":1.5,"latency_ms":1,"${name}":"timeout"}\n`;
  const { requests, lines } = await readLog(context, log('error'));
  assert.deepEqual([requests.at(-1), lines], ['request unknown 1000-1001', [[3001, 3001, 0, 0]]]);
  const told = await readLog(context, log('why'), { columns: 'error=why' });
  assert.equal(told.requests.at(-1), 'request unknown 1000-1001');
});

test('neither a unit nor the meaning of a time or a value is guessed', async (context) => {
  const log = 'ts,duration,state,op\n1000,4000,DONE,lookup\n1010,2000,NOPE,store\n';
  await assertUserError(readLog(context, log), /--columns start=ts:UNIT or end=ts:UNIT/);
  await assertUserError(readLog(context, log, { columns: 'end=ts:ms' }), /--columns latency=duration:UNIT/);
  const columns = 'end=ts:ms,latency=duration:us,outcome=state';
  await assertUserError(
    readLog(context, log, { columns }),
    /line 2, column state: .*received "DONE".*--values ok=/,
  );
  const { requests } = await readLog(context, log, {
    columns,
    values: 'ok=done,fail=nope,read=lookup,write=store',
  });
  assert.deepEqual(requests, ['read ok 0-4', 'write fail 12-14']);
});

test('a cut-off last line is told, and the lines add up', async (context) => {
  const { requests, lines, notes } = await readLog(context, `${TABLE}\n2.5,1`);
  assert.deepEqual([requests, lines], [REQUESTS, [[6, 3, 2, 1]]]);
  assert.match(notes, /cut off.*2\.5,1/);
});

test('a last line is kept if it is whole, and left out if it is cut off or has totals', async (context) => {
  const json = '{"sent_s":0,"latency_ms":1}';
  const { lines } = await readLog(context, {
    'a-whole.csv': `${TABLE}2,1,read,ok`,
    'b-whole-without-error.csv': 'sent_s,latency_ms,error\n0,1,\n1,1,',
    'c-whole.jsonl': `${json}\n${json}`,
    'd-no-outcome.csv': `${TABLE}2,1,read,`,
    'e-open-quote.csv': `${TABLE}2,1,read,"time`,
    'f-cut.jsonl': `${json}\n${json.slice(0, -1)}`,
    'g-totals.csv': `Title\n${TABLE},Grand total,,\n`,
    'h-no-totals.csv': 'kind,sent_s,latency_ms\nget total,0,1\n',
  });
  // all lines, those with a request, those of the layout, and those that are cut off
  assert.deepEqual(lines, [
    [5, 4, 1, 0],
    [3, 2, 1, 0],
    [2, 2, 0, 0],
    [5, 3, 1, 1],
    [5, 3, 1, 1],
    [2, 1, 0, 1],
    [6, 3, 3, 0],
    [2, 1, 1, 0],
  ]);
});

const REFUSED: [string | Buffer, RegExp][] = [
  ['', /log.csv is empty/],
  [HEADER, /log.csv has no request/],
  [`Title\n${TABLE}\n2,-3,read,ok\n`, /log.csv, line 7, column latency_ms: .*0 or more.*"-3"/],
  [`${TABLE}2,3 s,read,ok\n`, /line 5, column latency_ms: .*number of ms.*"3 s"/],
  [`${TABLE}2,,read,ok\n`, /line 5, column latency_ms: .*received nothing/],
  [`${HEADER}2,3,read\n${ROWS}`, /line 2: expected 4 fields, received 3/],
  ['sent_s,latency_ms\n1800000000,1\n0,1\n1800000001,1\n', /line 3, column sent_s: .*20,833 days/],
  ['sent_s,latency_ms\n1800000000000,1\n', /line 2, column sent_s: .*too large for that unit/],
  ['sent_s;latency_ms\n1;1,250\n', /1,250 .*thousands/],
  ['sent_s,latency_ms\n0,1\n1,1\n700000,1\n', /line 4, column sent_s: .*8 days/],
  [`${TABLE},3,read,ok\n`, /line 5, column sent_s: .*nothing/],
  [`${TABLE}2,90000000,read,ok\n`, /line 5, column latency_ms: .*less than a day/],
  [`${TABLE}2,3,read,ok,more\n`, /line 5: expected 4 fields, received more/],
  [`${TABLE}2,3,"read"s,ok\n`, /line 5: .*quote/],
  [`${TABLE}2,3,"two\nlines",ok\n3,-1,read,ok\n`, /line 7, column latency_ms/],
  ['sent_s,end_s\n2,1\n', /line 2, column end_s: .*not before the start/],
  ['due_s,sent_s,latency_ms\n5,3,1\n', /line 2, column sent_s: .*not before .* due/],
  ['sent,latency_ms\n2027-01-15T09:00:00Z,1\nsoon,1\n', /line 3, column sent: .*"soon"/],
  ['sent_s,latency\n0,1\n', /--columns latency=latency:UNIT/],
  ['sent_s,host\n0,a\n', /no known headings/],
  ['{"sent_s":0,"latency_ms":1}\n{"sent_s":\n{"sent_s":1,"latency_ms":1}\n', /line \d: .*JSON object/],
  [gzipSync(TABLE).subarray(0, -4), /cannot be unpacked/],
  ['sent_s;latency_ms\n1;1.250\n', /1\.250 .*thousands/],
  ['due_s,latency_ms\n0,-1\n', /line 2, column latency_ms: .*0 or more/],
  ['host,cpu\na,1\n', /no known headings/],
];

test('a table that cannot be right is refused, with its place', async (context) => {
  for (const [content, message] of REFUSED) await assertUserError(readLog(context, content), message);
});

test('each run_id in a file is a run', async (context) => {
  const { runs, requests, lines } = await readLog(
    context,
    'run_id,due_s,sent_s,latency_ms,kind\nb,0,0,1,\na,0,0.001,2,\nb,1,1,3,\na,1,1,4,read\n',
  );
  assert.deepEqual(
    runs.map(({ run_id, arrivals }) => `${run_id} ${arrivals}`),
    ['a open', 'b closed'],
  );
  assert.deepEqual(requests, [
    'request ok 0-2',
    'read ok 1000-1004',
    'request ok 0-1',
    'request ok 1000-1003',
  ]);
  assert.deepEqual(lines, [
    [3, 2, 1, 0],
    [2, 2, 0, 0],
  ]);
});
