import assert from 'node:assert/strict';
import { test } from 'vitest';
import { simulateStudies } from './compare-studies.js';

test.for([
  { trials: 3, rows: 'all', factor: 1, least: 0, most: 5 },
  { trials: 3, rows: 'one', factor: 2, least: 60, most: 100 },
  { trials: 3, rows: 'one', factor: 3, least: 95, most: 100 },
  { trials: 3, rows: 'all', factor: 1.25, least: 90, most: 100 },
  { trials: 5, rows: 'all', factor: 1, least: 0, most: 5 },
  { trials: 5, rows: 'one', factor: 2, least: 95, most: 100 },
] as const)(
  'with the shipped noise and $trials trials, $rows of the rows $factor times slower fail in $least to $most%',
  async ({ trials, least, most, ...slowdown }) => {
    const percent = await simulateStudies(trials === 3 ? 200 : 100, trials, slowdown);
    assert.ok(percent >= least && percent <= most, `${percent}%`);
  },
);
