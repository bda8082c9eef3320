import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DuckDBInstance } from '@duckdb/node-api';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { sql } from './sql.js';

/** Several spellings of few numbers, so that they meet in joins and groups. */
const cell = fc.constantFrom(
  '0',
  '0.00',
  '-0.00',
  '0.5',
  '0.50',
  '2',
  '2.5',
  '2.50',
  '9.75',
  '120.25',
  '1e3',
  '',
);
const rows = fc.array(fc.tuple(fc.constantFrom('read', 'write'), cell, cell), { maxLength: 8 });
/** By default, DuckDB takes types from about 20,000 rows. */
const wholeNumbers = fc.constantFrom('', '', '', 'idle,7,7\n'.repeat(21_000));
const file = fc
  .tuple(wholeNumbers, rows)
  .map(([start, cells]) => `op,t,ms\n${start}read,1.5,3.5\n${cells.map((row) => `${row}\n`).join('')}`);

/** A and B stand for the files. */
const QUERIES = [
  "from A where op <> 'idle' order by all",
  "select ms, t from A where op <> 'idle' order by 1 desc, 2 limit 3",
  'select t, count(*)::int as n, median(ms) as p50, max(ms) as worst from A group by all order by all',
  "select t, a.ms, b.ms as other from A a join B b using (t) where a.op <> 'idle' order by all",
  "select count(*)::int as n from A a, (from B where op = 'write') b where a.t < b.ms",
  'select name, max(x) as x from A unpivot (x for name in (t, ms)) group by name order by name',
  "from (unpivot A on t, ms) where op <> 'idle' order by all",
  'select distinct t, dense_rank() over (order by t)::int as place, max(ms) over (partition by t) as worst from A order by all',
  'select t from A union select ms from B order by all',
  'select median(x) as p50 from A renamed(o, y, x)',
  'select count(*)::int as n from -- the table\n A where t in (select ms from B)',
  'describe A',
  'DESC /* of the log */ A',
  'describe table A',
  'select count(*)::int as n from ((table A) union all (table A))',
  'select column_name, column_type, min, max from (summarize A)',
  'select count(distinct t)::int as n from (table A)',
];

/** JSON makes 0 of -0, which either may return for a group of both. */
const asJson = (result: unknown) => JSON.stringify(result, (_, x) => (typeof x === 'bigint' ? Number(x) : x));

test.for(QUERIES)(
  'sql() returns the rows of plain DuckDB with types from whole files: %s',
  async (query, context) => {
    const instance = await DuckDBInstance.create();
    context.onTestFinished(() => instance.closeSync());
    const plain = await instance.connect();
    const property = fc.property(file, file, async (a, b) => {
      const folder = writeFiles(context, { 'A.csv': a, 'B.csv': b });
      const pathOf = (name: string) => `'${join(folder, name)}.csv'`;
      for (const name of ['A', 'B'])
        await plain.run(
          `create or replace table ${name} as from read_csv(${pathOf(name)}, sample_size = -1)`,
        );
      const expected = (await plain.runAndReadAll(query)).getRowObjectsJS();
      assert.equal(asJson(await sql(query.replace(/\b[AB]\b/g, pathOf))), asJson(expected));
    });
    await fc.assert(property, { seed: 1, numRuns: 8, endOnFailure: true });
  },
);

test.for([
  ['version,ms\n1.1,2\n1.10,4\n', 'select version, avg(ms) from FILE group by all', /1\.10, beside 1\.1,/],
  ['ms\n9\nNA\n10\n', 'select median(ms) from FILE', /line 3, column ms: "NA"/],
  ['ms\n9\nNA\n10\n', 'from FILE', /line 3, column ms: "NA"/],
] as const)('sql() stops where an import stops: %j, %s', async ([text, query, message], context) => {
  const path = join(writeFiles(context, { 'runs.csv': text }), 'runs.csv');
  await assert.rejects(sql(query.replace('FILE', `'${path}'`)), message);
});
