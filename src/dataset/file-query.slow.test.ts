import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../tools/testing/logs.js';
import { assertUserError } from '../tools/testing/rejects.js';
import { runSql } from './duck.js';
import { openFileQuery } from './file-query.js';

const FILES = { 'a.csv': 'n\n1\n', 'b.csv': 'n\n2\n' };

test.for([
  ["copy (select 1) to 'FOLDER/out.csv'", /one select statement/],
  ["select 1; copy (select 1) to 'FOLDER/out.csv'", /one select statement/],
  ['select 1; select 2', /one select statement/],
  ['install httpfs', /one select statement/],
  ['load json', /one select statement/],
  ["attach 'FOLDER/out.db'", /one select statement/],
  ['set enable_external_access = true', /one select statement/],
  ['-- nothing', /one select statement/],
  ["from enable_logging(storage = 'file', storage_path = 'FOLDER/out')", /cannot read from enable_logging/],
  ["from query('select 1')", /cannot read from query/],
  ["from 'http://127.0.0.1:9/a.csv'", /only local files/],
  ["select (select n from read_csv(['a.csv', 'http://127.0.0.1:9/a.csv']))", /only local files/],
  ["from 'c.csv'", /names c.csv, but no such file/],
  ['select 1,\n  from where', /syntax error.*LINE 2: +from where\n +\^/s],
] as const)('%s is refused before it runs', async ([text, message], context) => {
  const folder = writeFiles(context, FILES);
  await assertUserError(openFileQuery(text.replace('FOLDER', folder), { folders: [folder] }), message);
  assert.deepEqual(readdirSync(folder), Object.keys(FILES));
});

test('a query reads the files that it names, and no others', async (context) => {
  const folder = writeFiles(context, FILES);
  using query = await openFileQuery("select n::int as n from 'a.csv';", {
    folders: [join(folder, 'empty'), folder],
  });
  assert.deepEqual(await runSql(query.duck, query.sql), [{ n: 1 }]);
  await assert.rejects(runSql(query.duck, `from '${folder}/b.csv'`), /Permission Error/);
});

test('a folder whose name has wildcards is taken literally', async (context) => {
  const folder = writeFiles(context, { "it's [1]/a.csv": 'n\n1\n', "it's 1/a.csv": 'n\n2\n' });
  using query = await openFileQuery("select n::int as n from '*.csv'", {
    folders: [join(folder, "it's [1]")],
  });
  assert.deepEqual(await runSql(query.duck, query.sql), [{ n: 1 }]);
});

async function rowsOf(context: TestContext, files: Record<string, string>, text: string) {
  using query = await openFileQuery(text, { folders: [writeFiles(context, files)] });
  return await runSql(query.duck, query.sql).catch(query.fail);
}

const ZEROS = 25_000;
const manyFiles = (extension: string, contentOf: (n: number) => string) =>
  Object.fromEntries(
    Array.from({ length: 40 }, (_, i) => [`${100 + i}.${extension}`, contentOf(i < 39 ? 0 : 0.4)]),
  );

test.for([
  ["'a.csv'", { 'a.csv': `n\n${'0\n'.repeat(ZEROS)}0.4\n` }],
  ["/* é */ read_csv(['a.csv'], header = true) t(n)", { 'a.csv': `x\n${'0\n'.repeat(ZEROS)}0.4\n` }],
  ['a.jsonl a', { 'a.jsonl': `${'{"n":0}\n'.repeat(ZEROS)}{"n":0.4}\n` }],
  ["'*.csv'", manyFiles('csv', (n) => `n\n${n}\n`)],
  ["read_json('*.json')", manyFiles('json', (n) => `{"n":${n}}`)],
] as const)('a late decimal in %s is not rounded', async ([source, files], context) => {
  assert.deepEqual(await rowsOf(context, files, `select max(n) as n from ${source}`), [{ n: 0.4 }]);
});

test.for([
  ['select a.v from a.csv order by a.v desc limit 1', ['10.5']],
  ['select max(x) as v from (select v as x from a.csv)', [10.5]],
  ['select v from a.csv where v = 1', ['1']],
  ['select avg(v) as v from a.csv where v in (1, 9.5)', [5.25]],
  ["select v from a.csv where v = '1.10'", ['1.10']],
  ['select "v" from a.csv where "v" > 1 and v between 0 and 2 group by v order by len(v)', ['1.1', '1.10']],
  ['select case when v < 2 then coalesce(v, 0) else v end as v from a.csv offset 2', [9.5, 10.5, 1]],
  ["select format('v{}', v) as v from a.csv order by v limit 3", ['v1', 'v1.1', 'v1.10']],
  ['from b.csv union all from c.csv', ['1.1', '1.10']],
] as const)('1.1 and 1.10 stay apart, and still count as numbers: %s', async ([text, values], context) => {
  const files = { 'a.csv': 'v\n1.1\n1.10\n9.5\n10.5\n1\n', 'b.csv': 'v\n1.1\n', 'c.csv': 'v\n1.10\n' };
  assert.deepEqual(
    await rowsOf(context, files, text),
    values.map((v) => ({ v })),
  );
});

test.for([
  ['Run 3\nthreads,8\nname,n,m\na,1,2\nb,3,4', 'select avg(n) as n from a.csv', 2],
  ['2027-01-04,12:00,8\nname,n,m,x\na,1,2,1\nb,3,4,1', 'select avg(n) as n from a.csv', 2],
  ['n\n1\nNA\n3', 'select median(n) as n from (select try_cast(n as double) as n from a.csv)', 2],
  ['n\n1.2.3\n1.2.4', 'select max(n) as n from a.csv', '1.2.4'],
] as const)('%j is not refused', async ([content, text, n], context) => {
  assert.deepEqual(await rowsOf(context, { 'a.csv': content }, text), [{ n }]);
});

test.for([
  ['t,n\n1,2\n2,n/a\n3,4', 'avg(n)', /a\.csv, line 3, column n: "n\/a" is no number.*nullstr/],
  ['t,n\n1,10\n2,-\n3,9', 'median(n)', /line 3, column n: "-"/],
  ['t;n\n1;2,5\n2;3,5', 'n / 2', /line 2, column n: "2,5".*decimal_separator/],
  ['t,n\n1,"12,000"', 'n::double', /"12,000".*thousands/],
  ['t,n,m\n1,2,3\n2,3,4\n3,4', 'n', /line 4: “3,4” does not have the 3 fields.*null_padding/],
  [`${'1,2\n'.repeat(20)}${'3,4,late\n'.repeat(10)}`, '*', /line 1: “1,2” has 2 fields.*null_padding/],
  ['1,2,3\nt,n,m,x\n1,2,3,4\n2,3,4,5', 'n', /line 1: “1,2,3” has 3 fields/],
  ['t,n\n1,2\n2,n/a\n3,4', 'm', /column m is not in .*a\.csv, which has: t, n/],
] as const)('in %j, %s is refused with the cause', async ([content, column, message], context) => {
  await assertUserError(rowsOf(context, { 'a.csv': content }, `select ${column} from 'a.csv'`), message);
});

test('a join without a condition is refused before it runs', async (context) => {
  const files = { 'a.csv': `n\n${'1\n'.repeat(200_000)}` };
  await assertUserError(
    rowsOf(context, files, 'select avg(a.n * b.n) from a.csv, a.csv b'),
    /pairs each row/,
  );
  assert.equal(
    (await rowsOf(context, files, 'select avg(n / m) from a.csv, (select max(n) m from a.csv)')).length,
    1,
  );
  await assertUserError(
    rowsOf(context, files, 'select list(n) from a.csv join a.csv b using (n)'),
    /more space/,
  );
});
