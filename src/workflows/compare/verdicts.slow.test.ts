import assert from 'node:assert/strict';
import { test } from 'vitest';
import { damageRepeatedly, FORMS, falseAlarmRate } from '../../../test/helpers/data/made-up-comparison.js';

test.for(FORMS)('damaging a trial never improves the verdict on %s', (form) => {
  const results = Array.from({ length: 200 }, (_, seed) => damageRepeatedly(seed, form));
  const failing = results.filter((result) => result.failing > 0).length;
  assert.ok(failing >= 50, `only ${failing} comparisons ever failed`);
});

test.for([
  { form: 'log', trials: 2, noise: 0.3 },
  { form: 'totals', trials: 2, noise: 0.1, isPaired: true },
  { form: 'log', trials: 5, noise: 0.1, mishap: 'never recovers', chance: 0.3 },
  { form: 'totals', trials: 5, noise: 0.1, mishap: 'crashes', chance: 0.3 },
  { form: 'log', trials: 3, noise: 0.3, isPaired: true },
  { form: 'log', trials: 7, noise: 0.5, isPaired: true },
  { form: 'log', trials: 7, noise: 0.1, mishap: 'never recovers', chance: 0.3 },
  { form: 'log', trials: 7, noise: 0.1, mishap: 'loses writes', chance: 0.7 },
  { form: 'log', trials: 7, noise: 0.1, mishap: 'crashes', chance: 0.1 },
  { form: 'totals', trials: 7, noise: 0.1, mishap: 'crashes', chance: 0.3 },
  { form: 'totals', trials: 5, noise: 0.1, mishap: 'slower', chance: 0.3 },
  { form: 'series', trials: 3, noise: 0.15 },
  { form: 'series', trials: 5, noise: 0.3, mishap: 'lacks a row', chance: 0.5 },
] as const)('equal studies fail at most one time in twenty: %o', (design) => {
  const rate = falseAlarmRate(300, design);
  assert.ok(rate <= 0.05, `${100 * rate}%`);
});
