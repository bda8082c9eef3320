import assert from 'node:assert/strict';
import { test } from 'vitest';
import { shrink } from './shrink.js';

test('every item that remains is needed', () => {
  const items = Array.from({ length: 300 }, (_, i) => i);
  const needed = [3, 150, 151, 299];
  const left = shrink(items, (fewer) => needed.every((item) => fewer.includes(item)));
  assert.deepEqual(left, needed);
});

test('one of several sufficient items remains', () => {
  const left = shrink([1, 2, 3, 4, 5], (fewer) => fewer.some((item) => item % 2 === 0));
  assert.equal(left.length, 1);
});
