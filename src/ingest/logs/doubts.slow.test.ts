// Logs that look like a mistake, and are none. Each has 300 requests, and must be read, if need be with an option that its refusal names.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readLog } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import type { IngestOptions } from '../ingest.js';

const COUNT = 300;
const HEADER = 'sent_s,latency_ms';
const lines = (row: (i: number) => string): string =>
  Array.from({ length: COUNT }, (_, i) => `${row(i)}\n`).join('');
const table = (header: string, row: (i: number) => string): string => `${header}\n${lines(row)}`;
const csv = (more: string, cells: (i: number) => string): string =>
  table(`${HEADER},${more}`, (i) => `${i / 10},4,${cells(i)}`);
const json = (more: (i: number) => object | false): string =>
  lines((i) => JSON.stringify({ sent_s: i / 10, latency_ms: 4, ...more(i) }));
const headerIf = (isThere: boolean): string => (isThere ? `${HEADER}\n` : '');
const pausing = (i: number): string => `${i / 10 + (i < 200 ? 0 : 90)},4`;
const inWinter = (ms: number): string =>
  new Date(Date.parse('2027-01-15T09:59:50Z') + ms).toISOString().slice(0, -1);

type Case = Partial<IngestOptions> & {
  log: string | Record<string, string>;
  failed?: number;
  note?: RegExp;
  asked?: RegExp;
  answer?: Partial<IngestOptions>;
};

const CASES: Record<string, Case> = {
  'an outage long after the stated time': { log: table(HEADER, pausing), injectAt: 5 },
  'an outage without a stated fault': { log: table(HEADER, pausing) },
  'an outage in a rotated log': { log: table(HEADER, (i) => headerIf(i === 50) + pausing(i)) },
  'an outage of one full hour': {
    log: table('sent,latency_ms', (i) => `${inWinter(i * 100 + (i < 100 ? 0 : 3_600_000))},4`),
    injectAt: 10,
  },
  'the joined logs of two clients': {
    log: table(HEADER, (i) => `${headerIf(i === 150)}${(i % 150) / 10},${i}`),
    asked: /begin again.*--one-run/,
    answer: { oneRun: true },
  },
  'batches of two requests': {
    log: table(HEADER, (i) => `${(i >> 1) / 10},4`),
    asked: /each row 2 times.*--one-run/,
    answer: { oneRun: true },
  },
  'a short burst': {
    log: table('sent_ms,latency_ms', (i) => `${i},4`),
    asked: /within 0.3 s.*start=sent_ms:ms/,
    answer: { columns: 'start=sent_ms:ms' },
  },
  'a machine that has run for half an hour': {
    log: table('sent_us,latency_ms', (i) => `${1.8e9 + i * 1e4},4`),
    asked: /looks like Unix time.*start=sent_us:us/,
    answer: { columns: 'start=sent_us:us' },
  },
  'only errors': {
    log: csv('error', () => 'ENOSPC'),
    failed: COUNT,
    asked: /no value means success.*fail=ENOSPC/,
    answer: { values: 'fail=ENOSPC' },
  },
  'only failures with a cause': { log: csv('outcome,error', () => 'fail,disk full'), failed: COUNT },
  'none of the told successes': {
    log: csv('status', () => 'stale'),
    values: 'ok=fresh',
    failed: COUNT,
    asked: /fail=stale/,
    answer: { values: 'ok=fresh,fail=stale' },
  },
  'redirects that are failures': {
    log: csv('status', (i) => (i < 100 ? '200' : '302')),
    values: 'ok=200',
    failed: 200,
    asked: /add \+302.*fail=302/,
    answer: { values: 'ok=200,fail=302' },
  },
  'an error beside ok': {
    log: csv('outcome,error', (i) => (i === 7 ? 'ok,bad checksum' : 'ok,')),
    failed: 1,
    asked: /line 9, column error.*error=error/,
    answer: { columns: 'error=error' },
  },
  'a count of errors before the success': {
    log: csv('outcome,errors', (i) => `ok,${i % 3}`),
    asked: /error=none/,
    answer: { columns: 'error=none' },
  },
  'the name of the fault in each row': { log: csv('status,failure', () => '200,crash') },
  'a mark for the last attempt': {
    log: csv('kind,key,value,final', (i) => `write,${i},1,true`),
    note: /not checked/,
  },
  'a sampled trace': { log: json((i) => i % 50 === 3 && { trace_id: `a${i}` }) },
  'a code beside a late error': { log: json((i) => i === 250 && { error: 'timeout', code: 7 }), failed: 1 },
  'late keys that are named like roles': {
    log: json((i) => i === 250 && { status: 'cached', end: true }),
    asked: /error=status.*outcome=none/s,
    answer: { columns: 'outcome=none' },
  },
  'two spellings of an unused key': { log: json(() => ({ ok: true, code: 1, Code: 'a' })) },
  'late thousands': {
    log: table(HEADER, (i) => `${i},${i === 250 ? '"2,125"' : 4}`),
    asked: /read_csv\(data, thousands = ','\)/,
    answer: { query: "from read_csv(data, thousands = ',')" },
  },
  'late decimals': {
    log: table('sent_s;latency_ms', (i) => `${i};${i === 250 ? 2.125 : 4}`),
    asked: /read_csv\(data, decimal_separator = '\.'\)/,
    answer: { query: "from read_csv(data, decimal_separator = '.')" },
  },
  'samplers of JMeter that are named like sub-results': {
    log: table(
      'timeStamp,elapsed,label,success',
      (i) => `${1.8e12 + i * 100},4,${i % 2 ? 'db-0' : 'db'},true`,
    ),
  },
  'events beside the log': {
    log: { 'log.csv': table(HEADER, pausing), 'events.csv': 'time,status\n10,down\n20,up\n' },
  },
  'a probe beside the files of one run': {
    log: { 'log.csv': table(HEADER, pausing), 'health.log': '1800000000 200\n' },
    oneRun: true,
    note: /left out health.log/,
  },
};

for (const [name, { log, failed = 0, note, asked, answer, ...options }] of Object.entries(CASES))
  test(name, async (context) => {
    if (asked) await assertUserError(readLog(context, log, options), asked);
    const { requests, notes } = await readLog(context, log, { ...options, ...answer });
    assert.deepEqual(
      [requests.length, requests.filter((one) => !one.includes(' ok ')).length],
      [COUNT, failed],
    );
    if (note) assert.match(notes, note);
  });

test.for([
  [',', '"2,125"', "thousands = ','", 2125],
  [',', '"2,125"', "decimal_separator = ','", 2.125],
  [';', '2.125', "thousands = '.', decimal_separator = ','", 2125],
  [';', '2.125', "decimal_separator = '.'", 2.125],
] as const)('between %j, %s is read with %s', async ([separator, cell, option, latencyMs], context) => {
  const log = table(`sent_s${separator}latency_ms`, (i) => `${i}${separator}${i === 250 ? cell : 4}`);
  await assert.rejects(readLog(context, log), ({ message }: Error) => message.includes(`(data, ${option})`));
  const { column } = await readLog(context, log, { query: `from read_csv(data, ${option})` });
  assert.equal(column('latencyMs')[250], latencyMs);
});
