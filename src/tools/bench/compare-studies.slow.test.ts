import assert from 'node:assert/strict';
import { test } from 'vitest';
import { simulateStudies } from './compare-studies.js';

test('with the shipped noise, equal studies pass, and one halved configuration fails', async () => {
  const { falseAlarms, misses } = await simulateStudies(100);
  assert.ok(falseAlarms <= 5 && misses <= 5, `${falseAlarms}% false alarms, ${misses}% misses`);
});
