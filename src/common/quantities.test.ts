import assert from 'node:assert/strict';
import { test } from 'vitest';
import { bytes } from './quantities.js';

test('the prefix of bytes fits the rounded number', () => {
  assert.deepEqual([0, 999, 999_400, 999_600, 1_500_000].map(bytes), [
    '0 B',
    '999 B',
    '999 kB',
    '1 MB',
    '1.5 MB',
  ]);
});
