import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../tools/testing/logs.js';
import { temporaryFolder } from '../../tools/testing/made-up-runs.js';
import { assertUserError } from '../../tools/testing/rejects.js';
import { discoverRuns } from '../ingest.js';

async function ratesOf(context: TestContext, text: string, query?: string) {
  const paths = [join(writeFiles(context, { 'a.txt': text }), 'a.txt')];
  const { runs } = await discoverRuns({ paths, query }, temporaryFolder(context));
  return runs.map(({ totals }) => totals?.[0]?.throughput_per_s);
}

test.for([
  [
    'k   speed\n1     900\n16   7400\n',
    "regexp_extract(text, '\\d+$') as throughput_per_s from data t(text)",
  ],
  ['1  900\n4  7400\n', 'column2 as throughput_per_s from data'],
  ['# a comment\n1\t900\n4\t7400\n', 'column1 as throughput_per_s from data'],
  ['{"runs": [{"x": 900}, {"x": 7400}]}', 'unnest(runs).x as throughput_per_s from data'],
])('a query on what DuckDB makes of %j keeps its meaning', async ([text = '', query], context) => {
  assert.deepEqual(await ratesOf(context, text, `select ${query}`), [900, 7400]);
});

test('the blocks of a table for gnuplot are a column', async (context) => {
  const text = '# ssd\n 1   900\n16  7400\n\n\n# hdd\n 1    90\n16   740\n';
  const query = "select col2 as throughput_per_s from data where data_block = 'hdd'";
  assert.deepEqual(await ratesOf(context, text, query), [90, 740]);
});

test('a short row of aligned columns stops the query', async (context) => {
  const text = ' 1   900  1.1\n 4  3100  1.3\n 8  2.0\n16  7400  2.2\n';
  const query = 'select col2 as throughput_per_s from data';
  await assertUserError(ratesOf(context, text, query), /a\.txt, line 3: expected 3 values/);
});

test('free text is read by its lines, from the first', async (context) => {
  const query = "select regexp_extract(line, '\\d+') as throughput_per_s from data where line like '%got%'";
  assert.deepEqual(
    await ratesOf(context, 'we got 900\nall is well\nand then we got 7400\n', query),
    [900, 7400],
  );
});

test('a path that DuckDB takes for no table gets the advice to write from data', async (context) => {
  const query = `from '${join(writeFiles(context, { 'a.log': '1\t900\n' }), 'a.log')}'`;
  await assertUserError(discoverRuns({ paths: [], query }, temporaryFolder(context)), /write “from data”/);
});

test('faulty and node are parameters, and no misspellings', async (context) => {
  const query = 'select faulty, node, speed as throughput_per_s from data';
  assert.deepEqual(await ratesOf(context, 'faulty,node,speed\n0,a,900\n1,b,400\n', query), [900, 400]);
});

test.for([10_001, 200_000])('a table of %i runs is refused', async (length, context) => {
  const rows = Array.from({ length }, (_, i) => `${i},${900 + (i % 7)}\n`);
  await assertUserError(ratesOf(context, `id,ops_per_sec\n${rows.join('')}`), /over 10000 runs/);
});
