import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { subset } from '../../sharing/rewrite/subset.js';
import { openExplorerData } from './database.js';
import { handleRequest } from './handlers.js';
import { explorerPage } from './page.js';

test('closing the explorer interrupts a running query', async (context) => {
  const data = await openExplorerData((await madeUpDataset(context)).data);
  const answer = data.select('SELECT count(*) FROM range(1_000_000_000_000) t(i) WHERE i % 7 = 3');
  data.close();
  await assert.rejects(answer, /interrupt/i);
  await assert.rejects(data.select('SELECT 1'), /was closed/);
  data.close();
});

test('a signal ends its own query, whether it runs or waits, and no other', async (context) => {
  const data = await openExplorerData((await madeUpDataset(context)).data);
  context.onTestFinished(() => data.close());
  const slow = 'SELECT count(*) FROM range(1_000_000_000_000) t(i) WHERE i % 7 = 3';
  const signal = AbortSignal.timeout(100);
  const stopped = [1, 2].map(() => assert.rejects(data.select(slow, signal), /interrupt/i));
  assert.deepEqual((await data.select('SELECT 1')).rows, [[1]]);
  await Promise.all(stopped);
  await assert.rejects(data.select('FROM range(1_000_000_000_000)'), /more than 1,000,000 rows/);
  const failsLate = "SELECT if(i < 500_000, i, error('too late')) FROM range(600_000) t(i)";
  await assert.rejects(data.select(failsLate), /too late/);
});

test('a downloaded text is no formula', async (context) => {
  const { csv } = await asking(context);
  assert.equal(await csv("SELECT '=1+1' AS text, -1 AS n"), "text,n\n'=1+1,-1\n");
});

test('values stay in their columns, even if the names of columns are numbers', async (context) => {
  const { rows, csv } = await asking(context);
  const counts = 'count(*) FILTER (workers = 2) AS "2", count(*) FILTER (workers = 1) AS "1"';
  const listed = `SELECT fault, ${counts}, round(1.25, 1) FROM runs GROUP BY fault ORDER BY fault`;
  assert.deepEqual(await rows(listed), {
    names: ['fault', '2', '1', 'round(1.25, 1)'],
    rows: [
      ['crash', 1, 0, 1.3],
      ['none', 1, 1, 1.3],
    ],
    total: 2,
  });
  assert.equal(await csv(listed), 'fault,2,1,"round(1.25, 1)"\ncrash,1,0,1.3\nnone,1,1,1.3\n');
  const pivot = await rows('PIVOT runs ON workers USING count(*) GROUP BY fault ORDER BY fault;');
  assert.deepEqual(pivot.names, ['fault', '1', '2']);
  assert.deepEqual(pivot.rows, [
    ['crash', 0, 1],
    ['none', 1, 1],
  ]);
});

test('a PIVOT counts as one statement, and several statements are refused', async (context) => {
  const { rows } = await asking(context);
  for (const several of [
    'SELECT 1; SELECT 2',
    'CREATE TABLE mine AS SELECT 1 AS a; FROM mine',
    'SELECT 1); DROP TABLE ops; FROM (SELECT 1',
  ])
    await assert.rejects(rows(several), /single SELECT|syntax error/);
});

test('EXPLAIN is accepted only before a SELECT, because EXPLAIN ANALYZE runs its statement', async (context) => {
  const { rows } = await asking(context);
  for (const explain of ['EXPLAIN', '-- why so slow?\nexplain analyze', 'EXPLAIN (ANALYZE, FORMAT json)']) {
    assert.equal((await rows(`${explain} SELECT count(*) FROM ops`)).total, 1);
    await assert.rejects(rows(`${explain} DELETE FROM ops`), /single SELECT/);
  }
});

test('nanoseconds and timestamps are exact, in the table and in the CSV file', async (context) => {
  const { rows, csv } = await asking(context);
  const ns = 1_795_997_971_687_617_856n;
  const sql = `SELECT ${ns} AS time_ns, make_timestamp_ns(${ns}) AS at, [${ns}] AS list, 12::BIGINT AS n, sum(0.5) AS half`;
  const instant = '2026-11-30T00:19:31.687617856Z';
  assert.deepEqual((await rows(sql)).rows, [[String(ns), instant, `[${ns}]`, 12, 0.5]]);
  assert.equal(await csv(sql), `time_ns,at,list,n,half\n${ns},${instant},[${ns}],12,0.5\n`);
});

test('the page tells how many runs have results but no operations', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const small = join(folder, 'small');
  await subset(data, small, { operationsOfTrials: 1 });
  for (const [dir, words] of [
    [data, /operations of 3 runs\. Drag/],
    [small, /operations of 2 runs\. The dataset lacks the operations of 1 other run/],
  ] as const) {
    const explored = await openExplorerData(dir);
    context.onTestFinished(() => explored.close());
    assert.match(await explorerPage(explored), words);
  }
});

/** Queries a dataset of three runs, as the page and its CSV file do. */
async function asking(context: TestContext) {
  const data = await openExplorerData((await madeUpDataset(context)).data);
  context.onTestFinished(() => data.close());
  const content = async (path: string, sql: string) => handleRequest(data, path, { sql });
  return {
    rows: async (sql: string): Promise<{ names: string[]; rows: unknown[][]; total: number }> =>
      JSON.parse(await content('/rows', sql)),
    csv: (sql: string) => content('/csv', sql),
  };
}
