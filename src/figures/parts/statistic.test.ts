import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Mean } from '../../results/performance/means.js';
import { drawnShare, statisticsFor } from './statistic.js';

/** A setting whose trials have these 99th percentiles. Where there is none, half of the requests failed. */
const setting = (percentiles: (number | null)[], baseline: Mean | null = null) =>
  ({
    rows: percentiles.map((p99_ms) => ({ p99_ms, throughput_per_s: 50, failed_per_s: p99_ms ? 0 : 50 })),
    means: { p99_ms: { value: 4 } },
    shares: { p99_ms: { value: 1 } },
    baseline,
  }) as Mean;

test('a percentile has no share if one trial lacks it, with the fault or without', () => {
  const shareOf = (own: (number | null)[], baseline: (number | null)[]) =>
    drawnShare(setting(own, setting(baseline)), 'p99_ms')?.value;
  assert.deepEqual(
    [shareOf([4, 4], [4, 4]), shareOf([4, null], [4, 4]), shareOf([4, 4], [4, null])],
    [1, undefined, undefined],
  );
});

test('one load of the user is enough for a plot to prefer the mean latency', () => {
  const preferred = (...workloads: string[]) =>
    statisticsFor(
      'latency',
      workloads.map((workload) => ({ workload }) as Mean),
    )[0];
  assert.deepEqual([preferred('registers'), preferred('registers', 'own')], ['p99_ms', 'mean_ms']);
});
