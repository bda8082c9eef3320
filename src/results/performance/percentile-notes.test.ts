import assert from 'node:assert/strict';
import { test } from 'vitest';
import { hasFewRequests } from './percentile-notes.js';

test.for([
  { seconds: 10, throughput_per_s: 99.9, failed_per_s: 0, isFew: true },
  { seconds: 10, throughput_per_s: 99.9, failed_per_s: 0.1, isFew: false },
  { seconds: null, throughput_per_s: 1, failed_per_s: null, isFew: false },
])('a p99 needs 1,000 requests, failed ones included: %j', ({ isFew, ...row }) => {
  assert.equal(hasFewRequests(row, 'p99_ms'), isFew);
});
