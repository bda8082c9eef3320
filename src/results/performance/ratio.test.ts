import assert from 'node:assert/strict';
import { test } from 'vitest';
import { drawNormals } from '../../../test/helpers/data/normals.js';
import { createRandom } from '../../common/random.js';
import { pValue, ratioOfMeans, withLogInterval } from './ratio.js';

const inBlocks = (...values: number[]) => values.map((value, i) => ({ block: `${i}`, value }));

test('the result is the ratio of the means, not the mean of the ratios', () => {
  assert.equal(ratioOfMeans(inBlocks(10, 290), inBlocks(100, 300)).value, 0.75);
});

test('the speed of the machine cancels out within blocks', () => {
  const ratio = ratioOfMeans(inBlocks(50, 100, 400), inBlocks(100, 200, 800));
  assert.deepEqual([ratio.value, ratio.low, ratio.high, ratio.paired], [0.5, 0.5, 0.5, true]);
});

test('one trial on either side gives no confidence interval', () => {
  assert.equal(ratioOfMeans(inBlocks(1), inBlocks(2, 3)).low, null);
  assert.equal(ratioOfMeans(inBlocks(2, 3), inBlocks(1)).high, null);
});

test.for([6, 9])('about 95 in 100 intervals cover the true ratio (6 trials against %i)', (baselines) => {
  const random = createRandom(1);
  const ratios = Array.from({ length: 2000 }, () =>
    ratioOfMeans(
      inBlocks(...drawNormals(random, 6, 30, 4)),
      inBlocks(...drawNormals(random, baselines, 100, 12)),
    ),
  );
  const coverage = ratios.filter(({ low, high }) => low! <= 0.3 && high! >= 0.3).length / ratios.length;
  assert.ok(Math.abs(coverage - 0.95) < 0.015, `${coverage}`);
});

test('trials of a single block get Welch’s interval', () => {
  const inOneBlock = (...values: number[]) => values.map((value) => ({ block: 'a', value }));
  // both sides add a variance of 1, so there are two degrees of freedom: 0.5 + 4.303 × √2 ÷ 10
  assert.equal(ratioOfMeans(inOneBlock(4, 6), inOneBlock(8, 12)).high?.toFixed(3), '1.108');
});

test('a missing or a doubled trial on either side does not shift the ratio', () => {
  const [own, baseline] = [inBlocks(50, 100, 400), inBlocks(100, 200, 800)];
  for (const { value, high } of [
    ratioOfMeans(own.slice(0, 2), baseline),
    ratioOfMeans(own, baseline.slice(1)),
    ratioOfMeans([...own, ...inBlocks(50)], baseline),
  ])
    assert.deepEqual([value, high], [0.5, 0.5]);
});

test('the ratio is unpaired if pairing would discard most trials', () => {
  const { paired, trials, value } = ratioOfMeans(inBlocks(1, 2, 3, 4, 5), inBlocks(5, 7));
  assert.deepEqual([paired, trials, value], [false, 5, 0.5]);
});

test('the p-value is 5% at both ends of the logarithmic confidence interval', () => {
  const ratio = withLogInterval(ratioOfMeans(inBlocks(4, 6, 7), inBlocks(9, 12, 11)));
  for (const end of [ratio.low!, ratio.high!]) assert.equal(pValue(ratio, end)?.toFixed(5), '0.05000');
});
