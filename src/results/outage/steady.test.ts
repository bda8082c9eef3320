import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Cell } from './load.js';
import { chanceOf, steadyEnd, withoutBurst } from './steady.js';

/** Each second has 100 requests, of which so many are late. */
const secondsOf = (lates: number[]): Cell[] =>
  lates.map((late, second) => ({ second, kind: 'read', offered: 100, late, refused: late, slow: 0 }));

test('the chance of a rise is the tail of the binomial distribution', () => {
  // of 4 late requests, 3 or 4 fall into a quarter of all: 4 × 3 + 1 of 256 ways
  const chance = chanceOf({ offered: 100, late: 3 }, { offered: 300, late: 1 });
  assert.ok(Math.abs(chance - 13 / 256) < 1e-6, String(chance));
});

test('without a late request, or without anything to compare with, nothing has risen', () => {
  assert.equal(chanceOf({ offered: 100, late: 0 }, { offered: 100, late: 3 }), 1);
  assert.equal(chanceOf({ offered: 100, late: 3 }, { offered: 0, late: 0 }), 1);
});

test.for<[string, number[], number]>([
  ['no change', [1, 2, 0, 1, 2, 1, 0, 1], 0],
  ['a change', [0, 0, 0, 20, 20, 20, 20, 20], 3],
  ['two changes', [60, 60, 0, 0, 20, 20, 20, 20], 4],
  ['a change in the last of three seconds that must stay', [0, 0, 0, 0, 0, 0, 0, 40], 5],
  // twice the log-likelihood ratio is 15.1 for 50 % against 36.25 %, and 16.3 against 35.75 %
  ['too small a change among many errors', [50, 50, 50, 50, 36, 36, 36, 37], 0],
  ['just enough of a change among many errors', [50, 50, 50, 50, 36, 36, 36, 35], 4],
])('the steady end of %s', ([, lates, firstSecond]) => {
  assert.equal(steadyEnd(secondsOf(lates), 3)[0]!.second, firstSecond);
});

test.for<[string, number[], number[]]>([
  ['one second', [0, 0, 20, 0, 0, 1], [2]],
  ['two seconds in a row', [1, 0, 20, 9, 0, 0], [2, 3]],
  ['the worse of two', [15, 0, 0, 40, 0, 12], [3]],
  ['the first of two equal ones', [20, 0, 0, 20, 0, 0], [0]],
  ['errors that chance explains', [1, 0, 3, 1, 0, 2], []],
])('a burst is left out: %s', ([, lates, burst]) => {
  const kept = withoutBurst(secondsOf(lates)).map(({ second }) => second);
  assert.deepEqual(
    [...lates.keys()].filter((second) => !kept.includes(second)),
    burst,
  );
});
