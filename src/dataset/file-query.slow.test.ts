import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../test/helpers/data/logs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { openDuck, runSql } from './duck.js';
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

test('a text that is spelled like a path stays as it is', async (context) => {
  const rows = await rowsOf(context, FILES, "select 'a.csv' as name, n::int as n from 'a.csv'");
  assert.deepEqual(rows, [{ name: 'a.csv', n: 1 }]);
});

test.for([
  ['Run 3\nthreads,8\nname,n,m\na,1,2\nb,3,4', 'select avg(n) as n from a.csv', 2],
  ['2027-01-04,12:00,8\nname,n,m,x\na,1,2,1\nb,3,4,1', 'select avg(n) as n from a.csv', 2],
] as const)('%j is not refused', async ([content, text, n], context) => {
  assert.deepEqual(await rowsOf(context, { 'a.csv': content }, text), [{ n }]);
});

test.for([
  ['t,n\n1,2\n2,n/a\n3,4', 'avg(n)', /a\.csv, line 3, column n: "n\/a" is no number.*nullstr/],
  ['t;n\n1;2,5\n2;3,5', 'n / 2', /line 2, column n: "2,5".*decimal_separator/],
  ['t,n\n1,"12,000"', 'n::double', /"12,000".*thousands/],
  ['t,n,m\n1,2,3\n2,3,4\n3,4', 'n', /line 4: “3,4” does not have the 3 fields.*null_padding/],
  [`${'1,2\n'.repeat(20)}${'3,4,late\n'.repeat(10)}`, '*', /line 1: “1,2” has 2 fields.*null_padding/],
  ['1,2,3\nt,n,m,x\n1,2,3,4\n2,3,4,5', 'n', /line 1: “1,2,3” has 3 fields/],
  ['t,n\n1,2\n2,n/a\n3,4', 'm', /column m is not in .*a\.csv, which has: t, n/],
] as const)('in %j, %s is refused with the cause', async ([content, column, message], context) => {
  await assertUserError(rowsOf(context, { 'a.csv': content }, `select ${column} from 'a.csv'`), message);
});

test('a join may have many pairs, but not more rows than fit in the memory limit', async (context) => {
  const files = { 'a.csv': `n\n2\n${'1\n'.repeat(200_000)}` };
  const withMarker =
    'select avg(n / m) as n from a.csv, (select n as m from a.csv where n % 2 = 0) where n = 1';
  assert.deepEqual(await rowsOf(context, files, withMarker), [{ n: 0.5 }]);
  await assertUserError(
    rowsOf(context, files, 'select list(n) from a.csv join a.csv b using (n)'),
    /more space/,
  );
});

test('filename can be compared with a path as the query writes it', async (context) => {
  const text =
    "select n::int as n from read_csv(['a.csv', 'b.csv'], filename = true) where filename <> 'b.csv'";
  assert.deepEqual(await rowsOf(context, FILES, text), [{ n: 1 }]);
});

const CLIENTS = {
  'a.csv': 't,ops\n1,5\n',
  'b.csv': 't,ops,Late Ops\n1,6,2\n',
  'a.json': '{"t": 1, "ops": 5, "disk": {"reads": 1}}',
  'b.json': '{"t": 1, "done": 6, "disk": {"writes": 1}}',
};

test.for([
  ["from '*.csv'", /a\.csv lacks the column Late Ops/],
  [`select sum("late ops") from read_csv(['b.csv', 'a.csv'])`, /a\.csv lacks the column Late Ops/],
  ["select sum(OPS) from '*.json'", /b\.json lacks the column ops.*read_json\(…, union_by_name = true\)/],
  ["select sum(columns('^op')) from '*.json'", /b\.json lacks the column ops/],
  ["select sum(columns(['ops'])) from '*.json'", /b\.json lacks the column ops/],
  ["select sum(disk.reads) from '*.json'", /b\.json lacks the column disk\.reads/],
  ["select sum(disk['reads']) from '*.json'", /b\.json lacks the column disk\.reads/],
] as const)('%s is refused, because a file would add nothing', async ([text, message], context) => {
  await assertUserError(rowsOf(context, CLIENTS, text), message);
});

test.for([
  "select sum(ops)::int as n from '*.csv' having n > 0",
  "with rows as (from '*.csv') select sum(ops)::int as n from rows",
  "from (select sum(columns('(?i)^ops'))::int as n from '*.csv')",
  "select sum(coalesce(ops, done))::int as n from read_json('*.json', union_by_name = true)",
])('%s reads all files', async (text, context) => {
  assert.deepEqual(await rowsOf(context, CLIENTS, text), [{ n: 11 }]);
});

test('a Parquet file must have the columns too', async (context) => {
  const folder = writeFiles(context, CLIENTS);
  using duck = await openDuck();
  for (const name of ['a', 'b'])
    await runSql(duck, `copy (from '${folder}/${name}.csv') to '${folder}/${name}.parquet'`);
  await assertUserError(
    openFileQuery("from '*.parquet'", { folders: [folder] }),
    /a\.parquet lacks the column Late Ops/,
  );
});
