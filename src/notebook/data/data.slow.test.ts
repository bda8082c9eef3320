import assert from 'node:assert/strict';
import { relative } from 'node:path';
import { afterAll, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { packagePath } from '../../common/paths.js';
import { listDatasets } from '../../dataset/places.js';
import { defaultDataset, openDataset } from './data.js';

const { data: folder } = await madeUpDataset(afterFile);
// the path in a notebook beside it
const data = await openDataset(relative('.', folder));
afterAll(() => data.close());

test('listDatasets names the shipped datasets as openDataset takes them', () => {
  const paths = listDatasets();
  for (const path of ['data/known-bugs', 'data/shipped/2022']) assert.ok(paths.includes(path), path);
  assert.ok(!paths.includes('data/shipped'));
});

test('the default dataset is the study', () => {
  assert.equal(defaultDataset(), packagePath('data/shipped/study'));
});

test('a query with only a comment is reported as empty', async () => {
  await assertUserError(data.sql(' -- runs'), /the query is empty/);
});

test('the error for a misspelled parameter suggests the name that works', async () => {
  const sql = 'select run_id from runs where run_id = $run';
  await assertUserError(data.sql(sql, { rnu: 'a' }), /unknown parameter: rnu \(did you mean run\?\)/);
  assert.deepEqual(await data.sql(sql, { run: 'a' }), []);
});

test('the error for named parameters with “?” placeholders asks for an array', async () => {
  await assertUserError(data.sql('select run_id from runs where run_id = ?', { run: 'a' }), /pass an array/);
});

test('the requests table has times in seconds as well as nanoseconds', async () => {
  const rows = await data.sql(`
    select count(*) > 0 as some, max(abs(done_ns - due_ns - latency_ms * 1e6)) < 1 as alike,
      bool_and(due_s >= 0 and sent_s >= due_s) as timed
    from requests`);
  assert.deepEqual(rows, [{ some: true, alike: true, timed: true }]);
});

test('an error for a figure without single runs lists the figures that have them', async () => {
  await assertUserError(data.figure('errors', { run: 'a' }), /every-request.*\n.*npm run explore/);
});

test('an error for a missing dataset says where it was searched', async () => {
  await assertUserError(
    openDataset('./mine'),
    /^no dataset in .*\/mine, nor .*\n.*ingest.*\nThere are: data\//,
  );
});

test('a default dataset that is missing is an error, and no other takes its place', async () => {
  await assertUserError(openDataset(defaultDataset('data/not-here')), /no dataset in .*not-here/);
});
