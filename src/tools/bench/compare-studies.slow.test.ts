import assert from 'node:assert/strict';
import { test } from 'vitest';
import { simulateStudies } from './compare-studies.js';

// docs/reference/statistics.md states these rates
test.for([
  { trials: 5, maxMisses: 10 },
  { trials: 7, maxMisses: 5 },
])(
  'with the shipped noise and $trials trials, equal studies pass, and one halved configuration fails',
  async ({ trials, maxMisses }) => {
    const { falseAlarms, misses } = await simulateStudies(100, trials);
    assert.ok(falseAlarms <= 5 && misses <= maxMisses, `${falseAlarms}% false alarms, ${misses}% misses`);
  },
);
