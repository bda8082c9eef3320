import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom } from '../../common/random.js';
import { drawNormals } from '../../tools/testing/normals.js';
import { shareOfMeans } from './share.js';

const inBlocks = (...values: number[]) => values.map((value, i) => ({ block: `${i}`, value }));

test('a share is the ratio of the means, and not the mean of the ratios', () => {
  assert.equal(shareOfMeans(inBlocks(10, 290), inBlocks(100, 300)).value, 0.75);
  const twoInOneBlock = [...inBlocks(100, 400), ...inBlocks(100)];
  assert.equal(shareOfMeans(inBlocks(50, 150), twoInOneBlock).value, 0.5);
});

test('the speed of the machine cancels out within blocks', () => {
  const share = shareOfMeans(inBlocks(50, 100, 400), inBlocks(100, 200, 800));
  assert.deepEqual(share, { value: 0.5, low: 0.5, high: 0.5, trials: 3 });
});

test('one trial on either side gives no interval', () => {
  assert.equal(shareOfMeans(inBlocks(1), inBlocks(2, 3)).low, null);
  assert.equal(shareOfMeans(inBlocks(2, 3), inBlocks(1)).high, null);
});

test.for([6, 9])('about 95 in 100 intervals have the true share, with 6 trials against %i', (baselines) => {
  const random = createRandom(1);
  const shares = Array.from({ length: 2000 }, () =>
    shareOfMeans(
      inBlocks(...drawNormals(random, 6, 30, 4)),
      inBlocks(...drawNormals(random, baselines, 100, 12)),
    ),
  );
  const coverage = shares.filter(({ low, high }) => low! <= 0.3 && high! >= 0.3).length / shares.length;
  assert.ok(Math.abs(coverage - 0.95) < 0.015, `${coverage}`);
});

test('trials of a single block get Welch’s interval', () => {
  const inOneBlock = (...values: number[]) => values.map((value) => ({ block: 'a', value }));
  // both sides add a variance of 1, so there are two degrees of freedom: 0.5 + 4.303 × √2 ÷ 10
  assert.equal(shareOfMeans(inOneBlock(4, 6), inOneBlock(8, 12)).high?.toFixed(3), '1.108');
});

test('each trial has the same weight, although only some blocks have the mean number of them', () => {
  const oneTwoThree = [...inBlocks(10, 10, 70), ...inBlocks(0, 10, 70).slice(1), { block: '2', value: 70 }];
  assert.equal(shareOfMeans(oneTwoThree, inBlocks(100, 100, 100)).value, 0.4);
});
