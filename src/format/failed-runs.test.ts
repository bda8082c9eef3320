import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { ConfigurationSummary } from '../results/performance/summaries.js';
import { formatFailedRequests } from './failed-runs.js';

test.each([
  [0, ''],
  [100, ''],
  [120, '1.2% failed'],
  [500, '5% failed'],
  [8_500, '85% failed'],
  [9_960, '99.6% failed'],
  [9_999, '99.9% failed'],
  [10_000, '100% failed'],
])('%i failed requests of 10,000 read "%s"', (failed, expected) => {
  const rows = [{ failed_per_s: failed, throughput_per_s: 10_000 - failed }];
  assert.equal(formatFailedRequests({ rows } as ConfigurationSummary), expected);
});
