import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fitBlocks, type Observation } from './block-model.js';

/** Blocks with one run of `a`, which measures these values, and one of `b`, which measures 10. */
const campaign = (values: readonly number[]): Observation[] =>
  values.flatMap((value, block) =>
    [
      { configuration: 'a', value },
      { configuration: 'b', value: 10 },
    ].map((one) => ({ ...one, block: `${block}`, otherCpu: null })),
  );

test('if a run measured 0, the ratio is the median of the blocks, and its interval ends at two of them', () => {
  const { value, low, high, method } = fitBlocks(campaign([5, 0, 4, 6, 5, 5])).ratio('a', 'b');
  assert.deepEqual([value, low, high, method], [0.5, 0, 0.6, 'middle of blocks']);
});

test('there is no interval with fewer than six blocks, or if all runs measured 0', () => {
  assert.equal(fitBlocks(campaign([5, 0, 4, 6, 5])).ratio('a', 'b').low, null);
  assert.equal(fitBlocks(campaign([0, 0, 0, 0, 0, 0])).ratio('a', 'b').low, null);
});

test('the test is significant if all blocks are on one side of the bound', () => {
  const model = fitBlocks(campaign([5, 0, 4, 6, 5, 5]));
  assert.equal(model.test('a', 'b', 0.9), 2 / 64);
});
