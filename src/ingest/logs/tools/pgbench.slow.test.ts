import assert from 'node:assert/strict';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { test } from 'vitest';
import { readLog, readRuns, writeFiles } from '../../../../test/helpers/data/logs.js';

// a line has the client, the transaction, the latency in µs, the script, the end in s and µs, and with --rate the lag in µs

test('each column and each outcome of pgbench is read', async (context) => {
  const log = `12 345 4000 10 1800000000 4001 1500
3 1 25000 1 1800000000 125001 20000
3 2 skipped 1 1800000000 200001 0
3 3 failed 1 1800000000 300001 250
3 4 serialization 1 1800000000 400001 250
12 346 deadlock 10 1800000001 1 250
`;
  const { requests, column, runs } = await readLog(context, log, { values: 'read=10,write=1' });
  assert.deepEqual(requests, [
    'read ok 0-4',
    'write ok 100-125',
    'write dropped 200',
    'write fail 300',
    'write fail 400',
    'read fail 1000',
  ]);
  assert.equal(column('dueNs')[0], 1_800_000_000_000_001_000n);
  assert.deepEqual(column('lagMs'), [1.5, 20, null, 0.25, 0.25, 0.25]);
  assert.deepEqual(column('client'), [12, 3, null, 3, 3, 12]);
  assert.deepEqual(column('error'), [null, null, null, 'aborted', 'serialization', 'deadlock']);
  const { client_version, arrivals, workers, offered_per_s } = runs[0]!;
  assert.deepEqual([client_version, arrivals, workers, offered_per_s], ['pgbench', 'open', 2, 5]);
  const onlyWrites = await readLog(context, log, { values: 'write=1' });
  assert.deepEqual(onlyWrites.requests.slice(0, 2), ['request ok 0-4', 'write ok 100-125']);
});

const withFields = (...ends: string[]) =>
  ends.map((end, i) => `${`0 ${i} 4000 0 180000000${i} 4000 ${end}`.trim()}\n`).join('');

test('the seventh field is the lag of --rate if it looks like one, and otherwise the retries', async (context) => {
  const { runs, column } = await readLog(context, {
    'a-plain.1': withFields('', ''),
    'b-retries.1': withFields('0', '2', '50'),
    'c-lag.1': withFields('10', '0'),
    'd-lag-and-retries.1': withFields('2 0', '3 1'),
    'e-skipped.1': `${withFields('1')}0 2 skipped 0 1800000001 0 0\n`,
  });
  assert.deepEqual(
    runs.map(({ arrivals }) => arrivals),
    ['closed', 'closed', 'open', 'open', 'open'],
  );
  assert.deepEqual(column('lagMs'), [0, 0, 0, 0, 0, 0.01, 0, 0.002, 0.003, 0.001, null]);
});

test('--columns says what the seventh field is, and a guess of retries is told', async (context) => {
  const read = async (log: string, columns?: string) => {
    const { runs, notes } = await readLog(context, log, columns ? { columns } : {});
    return [runs[0]!.arrivals, notes.includes('--columns')];
  };
  assert.deepEqual(await read(withFields('0', '2')), ['closed', true]);
  assert.deepEqual(await read(withFields('0', '2'), 'lag=7'), ['open', false]);
  assert.deepEqual(await read(withFields('90', '80')), ['open', false]);
  assert.deepEqual(await read(withFields('90', '80'), 'retries=7'), ['closed', false]);
  assert.deepEqual(await read(withFields('', ''), 'lag=7'), ['closed', false]);
});

const THREADS = {
  'log.71': '0 1 4000 0 1800000000 4000 90\n0 2 skipped 0 1800000000 500000 0\n',
  'log.71.1': '1 1 1000000 1 1800000001 100000 80\n1 2 failed 1 1800000001 200000 0\n1 3 20 1 1800000001 30',
  'log.71.12.gz': gzipSync('2 1 4000 0 1800000001 304000 90\n'),
  'log.95': '0 1 3000 0 1800000009 3000 70\n',
  'log.99': '',
  'summary.txt': 'pgbench (17.2)\n',
};

test('the threads of pgbench are one run, and its restarts are one on request', async (context) => {
  const { runs, requests, notes } = await readLog(context, THREADS, { values: 'read=0,write=1' });
  assert.deepEqual(
    runs.map(({ run_id, arrivals, workers }) => `${run_id} ${arrivals} ${workers}`),
    ['log.71 open 3', 'log.95 open 1'],
  );
  assert.deepEqual(requests, [
    'read ok 0-4',
    'write ok 100-1100',
    'read dropped 500',
    'write fail 1200',
    'read ok 1300-1304',
    'read ok 0-3',
  ]);
  assert.match(notes, /cut off/);
  const joined = await readLog(context, THREADS, { oneRun: true });
  assert.deepEqual([joined.runs.length, joined.requests.at(-1)], [1, 'request ok 9000-9003']);
});

test('the file of one thread brings those of the others', async (context) => {
  const { sources } = await readRuns(context, { paths: [join(writeFiles(context, THREADS), 'log.71.1')] });
  assert.deepEqual(
    sources.map(({ run_id, file }) => `${run_id} ${file}`),
    ['log.71 log.71', 'log.71 log.71.1', 'log.71 log.71.12.gz'],
  );
});

test('a pgbench that has fallen behind its schedule lasts until its last answer', async (context) => {
  const log = '0 1 4000 0 1800000000 4000 90\n0 2 7000000 0 1800000008 0 6990000\n';
  const { runs, notes } = await readLog(context, log);
  assert.equal(runs[0]!.duration_s, 8.001);
  assert.match(notes, /planned duration/);
});
