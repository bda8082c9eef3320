import assert from 'node:assert/strict';
import { test } from 'vitest';
import { drawNormals } from '../../../test/helpers/data/normals.js';
import { createRandom } from '../../common/random.js';
import { type Estimate, fractionEstimate, meanEstimate } from './interval.js';

/** 97.5 % quantiles of Student's t by degrees of freedom, from a printed table. */
const STUDENT: Record<number, number> = { 1: 12.706, 2: 4.303, 4: 2.776, 9: 2.262 };

test('the interval of a mean has the width of Student’s t', () => {
  for (const [freedom, quantile] of Object.entries(STUDENT)) {
    const n = Number(freedom) + 1;
    const values = Array.from({ length: n }, (_, i) => 1000 + i);
    const deviation = Math.sqrt((n * (n + 1)) / 12);
    const { value, low, high } = meanEstimate(values);
    const half = (quantile * deviation) / Math.sqrt(n);
    assert.equal(value, 1000 + (n - 1) / 2);
    assert.ok(Math.abs((high! - low!) / 2 / half - 1) < 5e-4, `n = ${n}: ${(high! - low!) / 2}, not ${half}`);
  }
});

test('one trial has no interval, and no interval goes below 0', () => {
  assert.deepEqual(meanEstimate([5]), { value: 5, low: null, high: null, trials: 1 });
  assert.equal(meanEstimate([0, 0, 9]).low, 0);
});

/** The percentage of simulated campaigns whose interval contains the truth. */
function coverage(rounds: number, truth: number, campaign: () => Estimate): number {
  let held = 0;
  for (let i = 0; i < rounds; i++) {
    const { low, high } = campaign();
    if (low! <= truth && truth <= high!) held++;
  }
  return (100 * held) / rounds;
}

function assertCovers(percent: number, what: string): void {
  assert.ok(percent >= 93 && percent <= 97, `${what}: covers ${percent.toFixed(1)} %, not 93 to 97 %`);
}

const random = createRandom(1);
const normal = (n: number, mean: number, spread: number) => [...drawNormals(random, n, mean, mean * spread)];
const lognormal = (n: number, spread: number) =>
  [...drawNormals(random, n, -(spread ** 2) / 2, spread)].map((value) => Math.exp(value));
const exponential = (n: number) => Array.from({ length: n }, () => -Math.log(random()));

test('95 % intervals of means contain the truth in 93 to 97 of 100 campaigns', () => {
  for (const n of [2, 3, 5, 10]) {
    for (const spread of [0.02, 0.2]) {
      const found = coverage(6000, 1, () => meanEstimate(normal(n, 1, spread)));
      assertCovers(found, `mean of ${n} trials that spread by ${spread}`);
    }
    assertCovers(
      coverage(6000, 1, () => meanEstimate(lognormal(n, 0.2))),
      `mean of ${n} skewed trials`,
    );
  }
});

test('with strongly skewed trials, intervals of means contain the truth in 87 to 93 of 100 campaigns', () => {
  for (const n of [3, 5, 10]) {
    const found = coverage(6000, 1, () => meanEstimate(exponential(n)));
    assert.ok(found >= 87 && found <= 93, `mean of ${n} exponential trials: ${found.toFixed(1)} %`);
  }
});

test('the interval of a share ends at 1', () => {
  const shares = [1, 1, 0.7];
  assert.ok(meanEstimate(shares).high! > 1);
  assert.deepEqual(fractionEstimate(shares), { ...meanEstimate(shares), high: 1 });
});
