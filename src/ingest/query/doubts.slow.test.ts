import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { runSql } from '../../dataset/duck.js';
import { openFileQuery } from '../../dataset/file-query.js';
import { requireClearTypes } from './doubts.js';

const FILES = {
  'runs.csv': 'system,Version,ms\na,1.1,2.5\na,1.10,4.50\nb,2.5,0.125\n',
  'next.csv': 'version\n1.9\n1.10\n',
  'old.csv': 'version\n1.1\n',
  'new.csv': 'version\n1.10\n',
  'german.csv': 'system;version\na;1,1\nb;1,10\n',
  'runs.jsonl': '{"version": 1.9}\n{"version": 1.10}\n',
  'quoted.jsonl': '{"version": "1.1"}\n{"version": "1.10"}\n',
  'printed.csv': 'python,fixed,Latency (ms),tput,CPU %\n100.0,0,9.50,9.50,9.50\n2.25,2.50,10.5,10.5,10.5\n',
  'gaps.csv': 'n,release,status,setup\n10,1.2.3,200,3 nodes\nNA,1.2.4,timeout,5 nodes\n9,1.2.4,200,5 nodes\n',
  'settings.csv': 'timeout_ms\n100\n200\ndefault\n',
  'etcd.csv': 'version,ms\n3.5.12,1\n3.5.13,2\n',
  'sparse.csv': 'n\n10\nNA\nNA\nNA\n9\n',
  'gaps.jsonl': '{"n": 10}\n{"n": "NA"}\n{"n": 9}\n',
};

async function rowsOf(context: TestContext, text: string): Promise<unknown[][]> {
  using query = await openFileQuery(text, { folders: [writeFiles(context, FILES)] });
  const rows = await runSql(query.duck, query.sql).catch(query.fail);
  await requireClearTypes(query);
  return rows.map(Object.values);
}

test.for([
  'select "VERSION" from next.csv',
  'select ms from runs.csv where version = 1.10',
  'select release from runs.csv t(system, release)',
  'select v from (from runs.csv) t(s, v)',
  'with t(s, v) as (from runs.csv) select v from t',
  'select * exclude (ms) from runs.csv',
  "select columns('V.*') from runs.csv",
  'select #2 from runs.csv',
  'select ms from runs.csv join old.csv using (version)',
  "select version from read_csv('runs.csv', types = {'ms': 'DOUBLE'})",
  'from old.csv union all from new.csv',
  "from read_csv(['old.csv', 'new.csv'])",
  "from read_csv('german.csv', decimal_separator = ',')",
])('the type of 1.10 is asked for: %s', async (text, context) => {
  const message = /\.csv, column version: 1[.,]10, beside 1[.,][19]\b.*types = \{'version': 'VARCHAR'\}/i;
  await assertUserError(rowsOf(context, text), message);
});

test.for([
  ["select columns('*ms') from old.csv", /the query failed/],
  ['from etcd.csv', /column version: 3\.5\.12 may be a version or a date/],
  ['from runs.jsonl', /column version: 1\.10.*quotes in the file.*"version"::double/],
  ["select ms from read_csv('runs.csv', types = {'Version': 'VARCHAR'}) where version = 1.10", /'quotes'/],
  ['from quoted.jsonl where version in (1.10, 2.5)', /'quotes'/],
  ['select median(n) from gaps.jsonl', /column n: "NA" is no number.*try_cast/],
] as const)('%s is refused', async ([text, message], context) => {
  await assertUserError(rowsOf(context, text), message);
});

test.for([
  'select median(n) from gaps.csv',
  "select max(n) from read_csv('gaps.csv', all_varchar = true)",
  'select median(n) from sparse.csv',
  "select median(nullif(n, 'NA')) from gaps.csv",
  'select max(x) from (select n as x from gaps.csv)',
  'select arg_max(release, n) from gaps.csv',
  'select release from gaps.csv order by n',
  'select n as x from gaps.csv order by x',
  'select release, n from gaps.csv order by 2',
  'select n from gaps.csv order by all',
  'select rank() over (order by n) from gaps.csv',
  "select release from gaps.csv where n > '9'",
  "select release from gaps.csv where n between '1' and '5'",
  'select release from gaps.csv where n > 9',
])('the cell is named that would sort numbers as text: %s', async (text, context) => {
  await assertUserError(rowsOf(context, text), /line 3, column n: "NA" is no number.*nullstr = \['', 'NA'\]/);
});

test.for([
  ["select ms from read_csv('runs.csv', types = {'Version': 'VARCHAR'}) where version = '1.10'", [4.5]],
  ["from read_csv('next.csv', types = {'version': 'VARCHAR'})", ['1.9', '1.10']],
  ["select n from read_csv('gaps.csv', all_varchar = true) limit 1 offset 1", ['NA']],
  ["from read_csv('next.csv', types = {'version': 'DOUBLE'})", [1.9, 1.1]],
  ["select version from read_csv('etcd.csv', types = {'version': 'VARCHAR'})", ['3.5.12', '3.5.13']],
  ['select version::double as version from runs.jsonl', [1.9, 1.1]],
  ["from quoted.jsonl where version = '1.10'", ['1.10']],
  ["select median(n) from read_csv('gaps.csv', nullstr = ['', 'NA'])", [9.5]],
  ["select max(n) from read_csv('gaps.csv', types = {'n': 'VARCHAR'})", ['NA']],
  ['select median(n) from (select try_cast(n as double) as n from gaps.csv)', [9.5]],
  ['select median(try_cast(n as double)) from gaps.jsonl', [9.5]],
] as const)('the advice works: %s', async ([text, values], context) => {
  assert.deepEqual((await rowsOf(context, text)).flat(), values);
});

test.for([
  'from printed.csv',
  'from settings.csv',
  'describe from gaps.csv',
  'summarize from gaps.csv',
  'select * exclude (version) from runs.csv',
  'with t as (from runs.csv) select system, ms, 1.10 as version from t',
  'select max(release) from gaps.csv',
  "select avg(n::double) from gaps.csv where n <> 'NA'",
  "select median(nullif(n, 'NA')::double) from gaps.csv",
  "select setup, status, max(if(status = '200', 1, 0)) from gaps.csv group by all order by setup",
])('nothing is in doubt: %s', async (text, context) => {
  assert.ok((await rowsOf(context, text)).length > 0);
});
