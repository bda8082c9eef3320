import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { writeFiles } from '../../test/helpers/data/logs.js';
import { TWO_WORKERS, temporaryFolder, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { discoverRuns } from './ingest.js';

const TABLE = 'workers,throughput_per_s\n4,100\n';

test.for([
  ['a table of runs', TABLE, undefined],
  ['a time series', 'time_s,throughput\n0,900\n1,910\n2,890\n3,905\n', undefined],
  ['a log', 'sent_s,latency_ms\n0,4\n1,5\n', undefined],
  ['a summary', 'transaction type: a.sql\ntps = 10 (excluding connections establishing)\n', undefined],
  ['a table in a query', TABLE, 'from data'],
] as const)(
  '%s beside its copy stops the import, unless both are meant',
  async ([, text, query], context) => {
    const paths = [writeFiles(context, { 'run1/a.csv': text, 'run2/a (1).csv': text })];
    const read = (keepCopies: boolean) =>
      discoverRuns({ paths, query, fault: 'none', keepCopies }, temporaryFolder(context));
    await assertUserError(
      read(false),
      /run1.a\.csv and .*run2.a \(1\)\.csv have the same content.*--keep-copies/,
    );
    assert.equal((await read(true)).runs.length, 2);
  },
);

test('equal rows, a file that is given twice, and equal failures are no copies', async (context) => {
  const folder = writeFiles(context, { 'a.csv': `${TABLE}4,100\n` });
  const twice = await discoverRuns({ paths: [folder, join(folder, 'a.csv')], fault: 'none' });
  assert.equal(twice.runs.length, 2);

  const summary = 'transaction type: a.sql\ntps = 10 (excluding connections establishing)\n';
  const paths = [writeFiles(context, { a: summary, b: 'pgbench (17.2)\n', c: 'pgbench (17.2)\n' })];
  const { runs } = await discoverRuns({ paths, fault: 'none' });
  assert.deepEqual(
    runs.map(({ row }) => row.status),
    ['complete', 'failed', 'failed'],
  );
});

test('long logs that only differ in their last row are no copies', async (context) => {
  const start = `sent_s,latency_ms\n${Array.from({ length: 20_000 }, (_, i) => `${i / 1000},4\n`).join('')}`;
  const paths = [writeFiles(context, { 'a.csv': `${start}20,5\n`, 'b.csv': `${start}20,6\n` })];
  assert.equal((await discoverRuns({ paths, fault: 'none' })).runs.length, 2);
});

test('the published results of 2022 may have a run twice', async (context) => {
  const folder = temporaryFolder(context);
  for (const name of ['baseline/9_thread', 'memory-level/leader-30mb'])
    writeOutputFiles(join(folder, name), TWO_WORKERS);
  assert.equal((await discoverRuns({ paths: [folder], partial: true })).runs.length, 2);
});
