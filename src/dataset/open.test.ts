import assert from 'node:assert/strict';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { openDataset } from '../open/dataset.js';

test('an interrupt also fails a short query that waits, but no later query', async (context) => {
  const tables = await openDataset((await madeUpDataset(context)).data);
  context.onTestFinished(() => tables.close());
  const long = tables.query('select sum(hash(range)) from range(100000000000)');
  const short = Array.from({ length: 5 }, () => tables.query('select 1'));
  await new Promise((resolve) => setTimeout(resolve, 50));
  tables.interrupt();
  const later = tables.query('select 2 as n');
  await Promise.all([long, ...short].map((query) => assert.rejects(query, /interrupt/i)));
  assert.deepEqual(await later, [{ n: 2 }]);
});
