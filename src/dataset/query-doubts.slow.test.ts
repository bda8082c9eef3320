import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../test/helpers/data/logs.js';
import { runSql } from './duck.js';
import { openFileQuery } from './file-query.js';
import { findDoubt } from './query-doubts.js';

const FILES = {
  'runs.csv': 'system,Version,ms,nodes\na,1.1,2.5,3\na,1.10,2.50,3.0\nb,2.5,0.00,3\nb,2.5,-0.00,3\n',
  'old.csv': 'version\n1.1\n',
  'new.csv': 'version\n1.10\n',
  'german.csv': 'system;version\na;1,1\nb;1,10\n',
  'gaps.csv': 'n,release\n10,1.2.3\n-,1.2.4\n9,1.2.4\n',
};

async function doubtOf(context: TestContext, text: string) {
  using query = await openFileQuery(text, { folders: [writeFiles(context, FILES)] });
  return await findDoubt(query, await runSql(query.duck, query.sql));
}

test.for([
  'select version, avg(ms) > 1 as slow from runs.csv group by all',
  "select 'v' || v as variant from (select version as v from runs.csv)",
  'select release from runs.csv t(system, release)',
  'select * rename (version as v) from (select system, version from runs.csv)',
  'from (select version from runs.csv) t(v)',
  'with t(s, v) as (select system, version from runs.csv) from t',
  "select system from runs.csv where version = '1.10'",
  "select system from runs.csv where version in ('1.10', '2.5')",
  "select version from read_csv('runs.csv', types = {'ms': 'DOUBLE'})",
  'select version from runs.csv order by version::double',
  'select * exclude (ms) from runs.csv where version::double < 2',
  'from old.csv union all from new.csv',
  "from read_csv(['old.csv', 'new.csv'])",
  "from read_csv('german.csv', decimal_separator = ',')",
])('1.1 and 1.10 are named: %s', async (text, context) => {
  const message =
    /\.csv, column version: 1[.,]1 and 1[.,]10 are read as one.*types = \{'version': 'VARCHAR'\}/i;
  assert.match((await doubtOf(context, text)) ?? '', message);
});

test.for([
  "select version from read_csv('runs.csv', types = {'Version': 'VARCHAR'})",
  "select version from read_csv('runs.csv', types = {'Version': 'DOUBLE'})",
  'select version::double as version from runs.csv',
  "select system, version, ms from runs.csv where system = 'b'",
  'select nodes, floor(ms) as second, 1.1 as timeout from runs.csv where version = 1.1',
  'select median(n) from (select try_cast(n as double) as n from gaps.csv)',
  'select max(release) from gaps.csv',
])('nothing is in doubt: %s', async (text, context) => {
  assert.equal(await doubtOf(context, text), undefined);
});

test('the cell is named that makes a median sort numbers as text', async (context) => {
  assert.match((await doubtOf(context, 'select median(n) from gaps.csv')) ?? '', /line 3, column n: "-"/);
});
