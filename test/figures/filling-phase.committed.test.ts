import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import errors from '../../src/figures/diagnostics/errors.js';
import latencyDistribution from '../../src/figures/latency-distribution.js';
import type { Figure } from '../../src/figures/parts/figure.js';
import { withDataset } from '../../src/open/dataset.js';

const captionOf = (figure: Figure) =>
  withDataset(packagePath('data/shipped/2022'), async (data) => figure.caption(await figure.query(data, {})));

test('writes that meet each other’s locks are compared with those of as many workers, and blamed on no fault', async () => {
  assert.match(await captionOf(errors), /fills the store.* 9\d % fail.* 9\d % without a fault/);
});

test('a percentile that counts the filling phase says so', async () => {
  assert.match(await captionOf(latencyDistribution), /fills the store/);
});
