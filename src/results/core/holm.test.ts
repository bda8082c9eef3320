import assert from 'node:assert/strict';
import { test } from 'vitest';
import { holm, holmPValues } from './holm.js';

test('the smallest of n p-values must be within 0.05 / n, the next within 0.05 / (n - 1)', () => {
  assert.deepEqual(holm([0.04, 0.01]), [true, true]);
  assert.deepEqual(holm([0.04, 0.03]), [false, false]);
});

test('a test with a p-value of 1 counts, and a test that could not be made does not', () => {
  assert.deepEqual(holm([0.04, 1]), [false, false]);
  assert.deepEqual(holm([0.04, null]), [true, false]);
});

test('a corrected p-value is never below that of a smaller one', () => {
  // 4 × 0.01, 3 × 0.03, and 2 × 0.04, which is raised to the one before
  assert.deepEqual(holmPValues([0.01, 0.04, null, 0.03, 0.5]), [0.04, 0.09, null, 0.09, 0.5]);
});
