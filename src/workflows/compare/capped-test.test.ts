import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom } from '../../common/random.js';
import { drawNormals } from '../../tools/testing/normals.js';
import { cappedPValue } from './capped-test.js';

const REFERENCE = [-1, 0, 1];
const pOf = (suspect: readonly number[], margin = 0) => cappedPValue(suspect, REFERENCE, { margin });

test('without scatter in the suspect, the p-value is four times that of a t-test', () => {
  // t(0.975, 3) = 3.1824, t(0.975, 2) = 4.3027, and the standard error is √(1/3)
  const shifted = (t: number) => Array<number>(3).fill(t / Math.sqrt(3));
  assert.equal(pOf(shifted(3.1824)).toFixed(3), '0.100');
  assert.equal(cappedPValue(shifted(4.3027), REFERENCE, { margin: 0, isPaired: true }).toFixed(3), '0.100');
  assert.equal(
    cappedPValue(shifted(2 * 3.1824), REFERENCE, { margin: 0, addedVariance: 1 }).toFixed(3),
    '0.100',
  );
});

test('a difference within the margin, or a single trial, is never significant', () => {
  assert.deepEqual([pOf([9, 9, 9], 9), pOf([9])], [1, 1]);
  assert.ok(pOf([9, 9, 9], 8.9) < 0.01);
});

test('raising a value never raises the p-value', () => {
  const random = createRandom(1);
  for (let sample = 0; sample < 50; sample++) {
    const [first = 0, ...others] = drawNormals(random, 4, 2, 1);
    const pValues = [0, 0.1, 0.3, 0.6, 1, 2, 5, 90].map((rise) => pOf([first + rise, ...others]));
    assert.ok(
      pValues.every((p, i) => p <= (pValues[i - 1] ?? 1) + 1e-9),
      pValues.join(' '),
    );
  }
});
