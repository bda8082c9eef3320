import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { cached, cachedQuery, MissingData } from './query.js';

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

test('a cached query runs once for each dataset and each set of values, and its rows can be changed', async () => {
  const [a, b] = [vi.fn(), vi.fn()].map((query) => ({
    query: query.mockImplementation(async (_sql, values) => [{ ...values }]),
  }));
  const ask = (dataset: typeof a, start: bigint) =>
    cachedQuery<{ start: bigint }>(dataset!, 'select $start', { start });
  const [row] = await ask(a, 1n);
  row!.start = 0n;
  assert.deepEqual(await ask(a, 1n), [{ start: 1n }]);
  assert.deepEqual(await ask(a, 2n), [{ start: 2n }]);
  await ask(b, 1n);
  assert.deepEqual([a!.query.mock.calls.length, b!.query.mock.calls.length], [2, 1]);
});
