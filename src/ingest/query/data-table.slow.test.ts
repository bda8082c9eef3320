import assert from 'node:assert/strict';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { discoverRuns, ingest } from '../ingest.js';

async function ratesOf(context: TestContext, text: string, query?: string) {
  const paths = [join(writeFiles(context, { 'a.txt': text }), 'a.txt')];
  const { runs } = await discoverRuns({ paths, query }, temporaryFolder(context));
  return runs.map(({ totals }) => totals?.[0]?.throughput_per_s);
}

async function readFolder(context: TestContext, files: Record<string, string | Buffer>, table = 'data') {
  const query = `select tps as throughput_per_s from ${table}`;
  const paths = [writeFiles(context, files)];
  const { runs, notes } = await discoverRuns({ paths, query }, temporaryFolder(context));
  return {
    rates: runs.map(({ totals }) => totals?.[0]?.throughput_per_s),
    leftOut: notes.flatMap(({ note }) => /^left out .*?([\w.]+)$/.exec(note)?.[1] ?? []),
  };
}

test('a folder stands for all its files', async (context) => {
  const files = { 'a.csv': 'k,tps\n1,1\n', 'b.CSV': 'k,tps\n1,2\n', 'c.csv.gz': gzipSync('k,tps\n1,3\n') };
  assert.deepEqual(await readFolder(context, files), { rates: [1, 2, 3], leftOut: [] });
});

test('among several endings, the query must choose', async (context) => {
  const files = { 'a.csv': 'k,tps\n1,1\n', 'b.csv': 'k,tps\n1,2\n', 'run.log': 'starting\n'.repeat(99) };
  await assertUserError(readFolder(context, files), /write data\('\.csv'\) or data\('\.log'\)$/);
  for (const table of ["data('.csv')", "read_csv(data('.csv'), nullstr = 'NA') t"])
    assert.deepEqual(await readFolder(context, files, table), { rates: [1, 2], leftOut: ['run.log'] });
});

test('a query may define data itself', async (context) => {
  const folder = writeFiles(context, { 'a.csv': 'k,tps\n1,1\n', 'run.log': 'starting\n' });
  const query = `with data as (from '${folder}/*.csv') select tps as throughput_per_s from data`;
  const { runs } = await discoverRuns({ paths: [folder], query }, temporaryFolder(context));
  assert.equal(runs.length, 1);
});

test('a title in only the second file is left out, and its rows are read', async (context) => {
  const files = { 'a.csv': 'db,tps\nA,100\n', 'b.csv': 'Second machine,\ndb,tps\nA,10\nA,12\n' };
  assert.deepEqual((await readFolder(context, files)).rates, [100, 10, 12]);
});

test.for([
  ['csv', 'db,tps\nA,100\n', 'db,rate\nA,10\n'],
  ['json', '{"db": "A", "tps": 100}', '{"db": "A", "rate": 10}'],
])(
  'a %s file without a column stops the query, until it asks for a union',
  async ([format, a = '', b = ''], context) => {
    const paths = [writeFiles(context, { [`a.${format}`]: a, [`b.${format}`]: b })];
    const read = (table: string) =>
      discoverRuns(
        { paths, query: `select db as database, sum(tps) as throughput_per_s from ${table} group by all` },
        temporaryFolder(context),
      );
    const union = `read_${format}(data, union_by_name = true)`;
    await assert.rejects(
      read('data'),
      ({ message }: Error) =>
        /b\.\w+ lacks the column tps.*db, rate/.test(message) && message.includes(union),
    );
    assert.equal((await read(union)).runs[0]?.totals?.[0]?.throughput_per_s, 100);
  },
);

test.for(["read_csv(data, types = {'tps': 'DOUBLE'})", 'data t(db, tps)', '(from data)'])(
  '%s loses no file',
  async (table, context) => {
    const files = { 'a.csv': 'db,tps\nA,100\n', 'b.csv': 'db,rate\nA,10\n' };
    await assertUserError(readFolder(context, files, table), /\.csv lacks the column (tps|rate)/);
  },
);

test('files may differ in the columns that the query does not name', async (context) => {
  const files = { 'a.csv': 'db,tps\nA,100\n', 'b.csv': 'TPS,host\n10,x\n' };
  assert.deepEqual((await readFolder(context, files)).rates, [100, 10]);
});

test.for([
  ['aligned columns', '# a remark\nv     tps\n1.1   900\n1.10  7400\n'],
  ['a table below a title', 'My results,\nv,tps\n1.1,900\n1.10,7400\n'],
  ['a table with semicolons', 'v;tps\n1,1;900\n1,10;7400\n'],
])('the advice on types can be followed for %s', async ([, text = ''], context) => {
  const select = 'select data.v, tps as throughput_per_s from';
  const advice = /a\.txt, column v: .* read_csv\(data, types = \{'v': 'VARCHAR'\}\)/;
  await assertUserError(ratesOf(context, text, `${select} data`), advice);
  assert.deepEqual(
    await ratesOf(context, text, `${select} read_csv(data, types = {'v': 'VARCHAR'})`),
    [900, 7400],
  );
});

test.for([
  'My results,\n\nk,tps\n1,900\n2,NA\n4,7400\n',
  '# a remark\nk    tps\n1    900\n# another\n2     NA\n4   7400\n',
])('errors name the file and the line of %j', async (text, context) => {
  const select = 'select sum(tps) as throughput_per_s from';
  await assertUserError(ratesOf(context, text, 'select nope from data'), /nope is not in \S*a\.txt, which/);
  await assertUserError(
    ratesOf(context, text, `${select} data`),
    /a\.txt, line 5, .*read_csv\(data, nullstr/,
  );
  assert.deepEqual(await ratesOf(context, text, `${select} read_csv(data, nullstr = ['', 'NA'])`), [8300]);
});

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

test('a misspelt database is refused', async (context) => {
  const query = 'select db as databse, speed as throughput_per_s from data';
  await assertUserError(ratesOf(context, 'db,speed\na,900\n', query), /databse.*database/);
});

test('an inner query may define its own data', async (context) => {
  const paths = [writeFiles(context, { 'a.csv': 'n\n7\n', 'b.json': '{}' })];
  const query = `from (with data as (select n as throughput_per_s from '${paths[0]}/a.csv') from data)`;
  const { runs } = await discoverRuns({ paths, query }, temporaryFolder(context));
  assert.equal(runs[0]?.totals?.[0]?.throughput_per_s, 7);
});

test('a blank file and an earlier dataset in the folder stop nothing', async (context) => {
  const files = {
    'a.csv': 'db,tps\na,1\n',
    'b.csv': '\n',
    'out/datapackage.json': '{}',
    'out/runs.csv': 'x\n1\n',
  };
  assert.deepEqual((await readFolder(context, files)).rates, [1]);
});

test('an inner definition of data does not hide the file', async (context) => {
  const query =
    'with x as (with data as (select 2 as k) from data) select k * tps as throughput_per_s from x, data';
  assert.deepEqual(await ratesOf(context, 'db,tps\na,450\n', query), [900]);
});

test('rows with numbers above a header are not taken for a title', async (context) => {
  const text = 'sys,bar,\nx,7,\ny,8,\nsys,foo,baz\na,1,900\nb,2,700\n';
  await assertUserError(ratesOf(context, text, 'select sys, baz as throughput_per_s from data'), /baz/);
});

test.for([
  ['{"foo": 1, "errors": []}\n{"foo": 2, "errors": ["timeout"]}\n', 'foo, errors'],
  ['{"runs": [{"foo": 1}], "hosts": ["a", "b"]}', 'runs, hosts'],
])('the query for %j changes no rows with unnest', async ([text = '', columns], context) => {
  const [folder, out] = [writeFiles(context, { 'a.json': text }), join(temporaryFolder(context), 'out')];
  const importing = ingest({ paths: [join(folder, 'a.json')], out });
  await assertUserError(importing, new RegExp(`select ${columns} from data`));
});

test('beside decimal commas, a point marks thousands', async (context) => {
  const query = 'select tps as throughput_per_s, ms as mean_ms from data';
  assert.deepEqual(await ratesOf(context, 'tps;ms\n12.000;3,5\n900;4,5\n', query), [12_000, 900]);
});

test('a query on an empty file says so', (context) =>
  assertUserError(ratesOf(context, '', 'select tps as throughput_per_s from data'), /a\.txt is empty/));
