import assert from 'node:assert/strict';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { openDataset } from './dataset.js';

test('a frame has the rows of a table or of a query, unless they are too many', async (context) => {
  const { data } = await madeUpDataset(context);
  const dataset = await openDataset(data);
  context.onTestFinished(() => dataset.close());
  const frame = await dataset.frame(
    'select op, count(*) as n, max(start_ns) as last_ns from operations group by op order by op',
  );
  assert.deepEqual(frame.columns, ['op', 'n', 'last_ns']);
  assert.deepEqual(frame.shape, [2, 3]);
  assert.equal((frame.values as unknown[][])[0]![1], 16);
  const all = await dataset.frame('operations');
  const [{ n }] = (await dataset.query('select count(*) as n from operations')) as [{ n: number }];
  assert.ok(n > 10_000);
  assert.equal(all.shape[0], n);
  const endless = `select if(i > 1e8, error('read on'), i) from range(1000000000) as t(i)`;
  await assertUserError(dataset.query(endless, {}, 100), /too many rows.*100\n[\s\S]*group by/);
  const empty = await dataset.frame('select run_id, workers from runs where false');
  assert.deepEqual(empty.columns, ['run_id', 'workers']);
});
