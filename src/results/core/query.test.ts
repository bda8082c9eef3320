import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { cached, MissingData } from './query.js';

const data = { query: async () => [] };

test('an interrupted query is asked again, and then its answer is kept', async () => {
  const query = vi.fn().mockRejectedValueOnce(new Error('interrupted')).mockResolvedValue(7);
  const answer = cached(query);
  await assert.rejects(answer(data), /interrupted/);
  assert.deepEqual([await answer(data), await answer(data)], [7, 7]);
  assert.equal(query.mock.calls.length, 2);
});

test('missing data is not looked for again', async () => {
  const query = vi.fn().mockRejectedValue(new MissingData('no usable run'));
  const answer = cached(query);
  await assert.rejects(answer(data), MissingData);
  await assert.rejects(answer(data), MissingData);
  assert.equal(query.mock.calls.length, 1);
});
