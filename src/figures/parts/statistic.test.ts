import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import { statisticsFor } from './statistic.js';

test('one load of the user is enough for a plot to prefer the mean latency', () => {
  const preferred = (...workloads: string[]) =>
    statisticsFor(
      'latency',
      workloads.map((workload) => ({ workload, means: {} }) as ConfigurationSummary),
    )[0];
  assert.deepEqual([preferred('registers'), preferred('registers', 'own')], ['p99_ms', 'mean_ms']);
});
