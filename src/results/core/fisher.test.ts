import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fisherPValue } from './fisher.js';

const pair = (a: number, b: number, runs: number) =>
  [
    { failed: a, runs },
    { failed: b, runs },
  ] as const;

test('Fisher’s tea tasting: three or four cups of four have a chance of 17 in 70', () => {
  assert.equal(fisherPValue([pair(1, 3, 4)]).toFixed(6), (17 / 70).toFixed(6));
  assert.equal(fisherPValue([pair(0, 4, 4)]).toFixed(6), (1 / 70).toFixed(6));
});

test('single failures in five pairs all fall on B as often as five coins show heads', () => {
  assert.equal(fisherPValue(Array(5).fill(pair(0, 1, 7))), 1 / 32);
});
