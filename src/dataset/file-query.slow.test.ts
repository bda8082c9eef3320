import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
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
