import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { QUERY_BY_METHOD } from '../kernel/pandas-hints.js';
import { openDataset } from './data.js';
import { frame } from './frame.js';
import { sql } from './sql.js';

const data = await openDataset((await madeUpDataset(afterFile)).data);
afterAll(() => data.close());

const points = [
  { name: 'a', x: 1, y: 2 },
  { name: 'b', x: 2, y: 4.5 },
  { name: 'c', x: 3, y: 7 },
];

test('rows and frames are tables, beside values', async () => {
  const query = 'select corr(x, y).round(9) as r, count(*) as n from cpu where x >= $least';
  assert.deepEqual(await sql(query, { cpu: points, least: 2 }), [{ r: 1, n: 2 }]);
  assert.deepEqual(await sql(query, { cpu: frame(points), least: 1 }), [{ r: 1, n: 3 }]);
});

test('values come back as they went in, also after a late change of type', async () => {
  const odd = {
    'a "b"': "it's; --",
    flag: true,
    at: new Date(1.7e12),
    sent_ns: 1700000000123456789n,
    loss: 0.25,
  };
  const rows = [...Array(3000).fill({ 'a "b"': null, flag: null, at: null, sent_ns: null, loss: 0 }), odd];
  assert.deepEqual(await sql('from t', { t: rows }), rows);
  assert.deepEqual(await sql('from t', { t: frame(rows) }), rows);
});

test('NaN is null, so aggregates skip it', async () => {
  const rows = [{ ms: 2 }, { ms: Number.NaN }, { ms: 4 }];
  for (const t of [rows, frame(rows)])
    assert.deepEqual(await sql('select count(ms) as n, avg(ms) as mean from t', { t }), [{ n: 2, mean: 3 }]);
});

test('a dataset joins a frame for one query, and forgets it even if the query fails', async () => {
  const names = [{ run_id: 'crash-1', mine: 'x' }];
  const query = 'select mine, fault from runs join names using (run_id)';
  assert.deepEqual(await data.sql(query, { names }), [{ mine: 'x', fault: 'crash' }]);
  await assertUserError(data.frame('select nothing from names', { names }), /no such column: nothing/);
  await assertUserError(data.sql(query), /If names is your frame .* \{ names \}/);
});

test('a column of text stays text in a frame without rows', async () => {
  const t = await data.frame('from performance where false');
  assert.deepEqual(await sql(`select count(*) as n from t where note like '%x%' and p99_ms > 0.5`, { t }), [
    { n: 0 },
  ]);
});

test('what cannot be a table is refused with the cause', async () => {
  await assertUserError(data.sql('from runs', { runs: points }), /has a table runs\n.*\{ mine: runs \}/);
  await assertUserError(sql('from t', { t: [{ a: 1 }, { a: 'b' }] }), /the column a of t/);
  await assertUserError(sql('from t', { t: [] }), /t has no rows/);
  await assertUserError(sql('from t', { t: data.frame('runs') }), /t is a Promise/);
  await assertUserError(sql('from cpu'), /pass it after the query: \{ cpu \}/);
});

test.for(Object.entries(QUERY_BY_METHOD))('the query in place of %s runs', async ([, query]) => {
  assert.notDeepEqual(await sql(query, { t: frame(points) }), []);
});
