import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openSynthetic } from '../../test/helpers/data/synthetic-dataset.js';
import { outages } from './outages.js';

test('an outage group has the median and the distribution of its trials', async (context) => {
  const data = await openSynthetic(context, {
    operations: 10_000,
    keep: ({ scenario }) => scenario === 'crash-leader',
  });
  const [group] = await outages(data);
  const { trials, outage, longest_gap } = group!;
  const [, , middle] = trials.map(({ outage_s }) => outage_s).sort((a, b) => a - b);
  assert.equal(trials.length, 5);
  assert.equal(outage.value, middle);
  assert.equal(outage.waits.length, 5);
  assert.ok(longest_gap.value >= 0.25);
});
