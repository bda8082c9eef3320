// One load with a known outage, in the forms that people's programs write. Each form gives the same answers, or is refused with its cause.

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { ingestLogs, readLog } from '../../../test/helpers/data/logs.js';
import { UserError } from '../../common/errors.js';
import { withDataset } from '../../open/dataset.js';
import type { IngestOptions } from '../ingest.js';

const [COUNT, STEP_MS, OUTAGE_REQUESTS] = [600, 50, 60];
/** 10 s before summer time begins in Berlin, and 10 s before it ends. */
const [SPRING_MS, AUTUMN_MS] = [Date.parse('2027-03-28T00:59:50Z'), Date.parse('2027-10-31T00:59:50Z')];

/** The request at `oddAt` is the only one whose latency has decimals. */
function loadOf(outageAt: number, oddAt: number) {
  return Array.from({ length: COUNT }, (_, i) => {
    const isOk = i < outageAt || i >= outageAt + OUTAGE_REQUESTS;
    return { i, ms: i * STEP_MS, isOk, isOdd: i === oddAt, latency: i === oddAt ? 2.125 : 3 + (i % 4) };
  });
}

type Row = ReturnType<typeof loadOf>[number];
type Cells = (row: Row) => unknown[];
type Form = Partial<IngestOptions> & { write(rows: Row[]): string; refused?: RegExp };

const lines = (header: string, rows: Row[], cells: Cells, separator = ',') =>
  `${[header, ...rows.map((row) => cells(row).join(separator))].filter(Boolean).join('\n')}\n`;
const csv = (more: string, cells: Cells) => (rows: Row[]) =>
  lines(`due_ms,latency_ms,${more}`, rows, (row) => [row.ms, row.latency, ...cells(row)]);
const words = (column: string, good: string, bad: string) => csv(column, ({ isOk }) => [isOk ? good : bad]);
const json = (more: (row: Row) => object) => (rows: Row[]) =>
  lines('', rows, (row) => [JSON.stringify({ due_ms: row.ms, latency_ms: row.latency, ...more(row) })]);
const dated = (zeroMs: number, show: (ms: number) => string) => (rows: Row[]) =>
  lines('due,latency_ms,ok', rows, (row) => [show(zeroMs + row.ms), row.latency, row.isOk]);
const iso = (ms: number) => new Date(ms).toISOString();
const inBerlin = (ms: number) =>
  `${new Date(ms).toLocaleString('sv-SE', { timeZone: 'Europe/Berlin' })}${iso(ms).slice(19, 23)}`;
const plain = words('outcome', 'ok', 'timeout');
const later = (rows: Row[], ms: number) => rows.map((row) => ({ ...row, ms: row.ms + ms }));
const german = (show: (row: Row) => string) => (rows: Row[]) =>
  lines(
    'due_ms;latency_ms;ok',
    rows,
    (row) => [row.ms, show(row).replace('.', ','), row.isOk ? 'WAHR' : 'FALSCH'],
    ';',
  );

/** How each form is written, and what is told of it. A form with `refused` must be refused with these words, and every other must be read. */
const FORMS: Record<string, Form> = {
  plain: { write: plain },
  'no last line end': { write: (rows) => plain(rows).trimEnd() },
  backwards: { write: (rows) => plain(rows.toReversed()) },
  'f and t': { write: words('failed', 'f', 't') },
  'N and Y': { write: words('failed', 'N', 'Y') },
  'FALSCH and WAHR': { write: words('failed', 'FALSCH', 'WAHR') },
  'success and failure': { write: words('success', 'success', 'failure') },
  'PASS and FAILED': { write: words('ok', 'PASS', 'FAILED') },
  'statuses under ok': { write: words('ok', '200', '500') },
  'null as PostgreSQL writes it': {
    write: csv('outcome,error', ({ isOk }) => (isOk ? ['ok', '\\N'] : ['fail', 'busy'])),
  },
  Polish: {
    write: words('failed', 'nie', 'tak'),
    refused: /column failed.*"nie" \(540 times\).*--values ok=nie/,
  },
  'Polish, told': { write: words('failed', 'nie', 'tak'), values: 'ok=nie' },
  'a typing error': {
    write: words('outcome', 'done', 'timeout'),
    values: 'ok=doen',
    refused: /"done" \(540 times\).*--values ok=done/,
  },
  'outcome against error': {
    write: csv('outcome,error', ({ isOk }) => ['ok', isOk ? '' : 'timeout']),
    refused: /--columns error=error.*--columns error=none/,
  },
  'outcome against error, told': {
    write: csv('outcome,error', ({ isOk }) => ['ok', isOk ? '' : 'timeout']),
    columns: 'error=error',
  },
  'err only in failures': { write: json(({ isOk }) => (isOk ? {} : { err: 'timeout' })) },
  'Error only in failures': { write: json(({ isOk }) => (isOk ? {} : { Error: 'timeout' })) },
  'two keys for errors': {
    write: json(({ isOk, i }) => (isOk ? { error: null } : { [i % 2 ? 'error' : 'exception']: 'timeout' })),
  },
  'an empty list of errors': { write: json(({ isOk }) => ({ ok: isOk, error: isOk ? [] : ['timeout'] })) },
  'an unknown key in failures': {
    write: json(({ isOk }) => (isOk ? {} : { oops: 'timeout' })),
    refused: /--columns error=oops/,
  },
  'an unknown key, told': {
    write: json(({ isOk }) => (isOk ? {} : { oops: 'timeout' })),
    columns: 'error=oops',
  },
  'an outcome only in failures': {
    write: json(({ isOk }) => (isOk ? {} : { outcome: 'fail' })),
    refused: /column outcome.*nothing/,
  },
  'one comma that is unclear': {
    write: german(({ latency }) => `${latency}`),
    refused: /2,125 may mean thousands/,
  },
  'one comma that is clear': { write: german(({ latency, isOdd }) => (isOdd ? '2.1250' : `${latency}`)) },
  'commas that only one row makes clear': {
    write: german(({ latency, isOdd }) => latency.toFixed(isOdd ? 4 : 3)),
  },
  'one client with a name': { write: csv('ok,client', ({ isOk, isOdd }) => [isOk, isOdd ? 'ann' : 7]) },
  'failures without a latency': {
    write: (rows) =>
      plain(
        rows.map((row) =>
          row.isOk ? row : { ...row, latency: ['-1', 'inf', 'NaN', ''][row.i % 4] as never },
        ),
      ),
  },
  'no header': {
    write: (rows) => plain(rows).replace(/.*\n/, ''),
    refused: /no header/,
  },
  'no header, told': {
    write: (rows) => plain(rows).replace(/.*\n/, ''),
    columns: 'due=1:ms,latency=2:ms,outcome=3',
  },
  'seconds headed as µs': {
    write: (rows) =>
      plain(rows.map((row) => ({ ...row, ms: 1.8e9 + row.ms / 1000 }))).replace('due_ms', 'due_us'),
    refused: /column due_us.*Unix time in s.*--columns due=due_us:s/,
  },
  'dates as Go writes them': {
    write: dated(
      SPRING_MS,
      (ms) =>
        `${iso(ms + 3_600_000)
          .replace('T', ' ')
          .slice(0, -1)} +0100 CET`,
    ),
  },
  'times of day across midnight': {
    write: dated(Date.parse('2027-01-15T23:59:50Z'), (ms) => iso(ms).slice(11, 23)),
  },
  'summer time begins': {
    write: dated(SPRING_MS, inBerlin),
    refused: /01:59:59 to 2027-03-28 03:00:00.*--time-zone/,
  },
  'summer time ends': {
    write: dated(AUTUMN_MS, inBerlin),
    refused: /02:59:59 to 2027-10-31 02:00:00.*--time-zone/,
  },
  'summer time begins, told': { write: dated(SPRING_MS, inBerlin), timeZone: 'Europe/Berlin' },
  'summer time ends, told': { write: dated(AUTUMN_MS, inBerlin), timeZone: 'Europe/Berlin' },
  'a rotated log with its headers': { write: (rows) => plain(rows.slice(0, 250)) + plain(rows.slice(250)) },
  'appended to itself twice': { write: (rows) => plain(rows).repeat(3), refused: /each row 3 times/ },
  'a second run an hour later': {
    write: (rows) => plain([...rows, ...later(rows, 3_600_000)]),
    refused: /under way for 3570 s.*--split/,
  },
  'a second run with its header': {
    write: (rows) => plain(rows) + plain(later(rows, 40_000)),
    refused: /header repeats.*--split/,
  },
  'a second run on a new clock': {
    write: (rows) => [rows, later(rows, 7)].map(csv('client', () => [1])).join(''),
    refused: /times begin again.*--split/,
  },
};

const places = fc.record({
  outageAt: fc.integer({ min: 201, max: 400 }),
  oddAt: fc.integer({ min: 200, max: COUNT - 1 }),
});

for (const [seed, [name, { write, refused, ...options }]] of Object.entries(FORMS).entries())
  test(`${name}: ${refused ? 'refused with the cause' : 'the true requests'}`, (context) =>
    fc.assert(
      fc.property(places, async ({ outageAt, oddAt }) => {
        const load = loadOf(outageAt, oddAt);
        const reading = readLog(context, write(load), options);
        if (refused)
          return assert.rejects(
            reading,
            (error) => error instanceof UserError && refused.test(error.message),
          );
        const { column, requests } = await reading;
        const [dueNs, latencies] = [column('dueNs'), column('latencyMs')];
        assert.deepEqual(
          requests.map((text, i) => [
            Number(dueNs[i]! - dueNs[0]!) / 1e6,
            text.includes(' ok ') && latencies[i],
          ]),
          load.map(({ ms, isOk, latency }) => [ms, isOk && latency]),
        );
      }),
      { seed, numRuns: 3, endOnFailure: true },
    ));

test('--split gives each run of a file the true outage', async (context) => {
  const load = loadOf(300, 0);
  const files = {
    'paused.csv': plain([...load, ...later(load, 3_600_000)]),
    'restarted.csv': plain(load) + plain(later(load, 7)),
    'single.csv': plain(load),
  };
  const folder = await ingestLogs(context, files, { split: true, fault: 'crash', injectAt: 15 });
  const rows = await withDataset(folder, (data) =>
    data.query('SELECT run_id, round(disruption_s) AS s, failed FROM impact ORDER BY 1'),
  );
  assert.deepEqual(
    rows.map(Object.values),
    ['paused/1', 'paused/2', 'restarted/1', 'restarted/2', 'single'].map((name) => [
      name,
      3,
      OUTAGE_REQUESTS,
    ]),
  );
});

test('a long pause is an outage if a stated fault lasts into it, or if the user says that the file is one run', async (context) => {
  const load = loadOf(COUNT, 0);
  const paused = plain([...load, ...later(load, 3_600_000)]);
  for (const options of [{ injectAt: 30 }, { injectAt: 15 }, { fault: 'crash' }, { oneRun: true }])
    assert.deepEqual(
      (await readLog(context, paused, options)).runs.map(({ duration_s }) => Math.round(duration_s)),
      [3630],
    );
  await assert.rejects(readLog(context, paused, { injectAt: 15, liftAt: 20 }), /--split/);
});

test('a request that waits, and a probe that seldom asks, make no pause', async (context) => {
  const { runs, used } = await readLog(
    context,
    {
      'waits.csv': 'sent_s,latency_s\n0,1\n1,0.5\n1.5,0.5\n2,100\n102,1\n103,1\n',
      'seldom.csv': 'sent_s,latency_s\n0,1\n300,1\n600,1\n900,1\n',
    },
    { split: true },
  );
  assert.equal(runs.length, 2);
  assert.match(used, /start=sent_s:s, latency=latency_s:s/);
});

test('a run without a failure may lack the key that is told for errors, but a typing error in it is found', async (context) => {
  const write = json(({ isOk }) => (isOk ? {} : { oops: 'timeout' }));
  const { requests } = await readLog(context, write(loadOf(COUNT, 0)), { columns: 'error=oops' });
  assert.equal(requests.filter((text) => text.includes(' ok ')).length, COUNT);
  await assert.rejects(readLog(context, write(loadOf(300, 0)), { columns: 'error=opps' }), /error=oops/);
});
