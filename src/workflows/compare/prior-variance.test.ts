import assert from 'node:assert/strict';
import { test } from 'vitest';
import { estimatePrior } from './prior-variance.js';

// `prior` is `var.prior` and `df.prior` of `squeezeVar(variances, degrees)` in limma 3.54.1
test.for([
  {
    variances: [0.0009, 0.0012, 0.0004, 0.36, 0.5, 0.002],
    degrees: [2, 2, 2, 2, 2, 2],
    prior: [0.002110065425, 0.732356054793],
  },
  {
    variances: [0.01, 0.05, 0.02, 0.2, 0.008, 0.03, 0.09],
    degrees: [2, 4, 9, 4, 4, 2, 9],
    prior: [0.03765152842, 5.75310117926],
  },
  { variances: [0.0004, 9], degrees: [1, 1], prior: [0.001316030863, 0.301737711609] },
  { variances: [0.01, 0.012, 0.009], degrees: [4, 4, 4], prior: [0.01033333333, Infinity] },
  { variances: [0.04], degrees: [2], prior: [0.04, 0] },
])('the prior of $variances is that of limma', ({ variances, degrees, prior }) => {
  const estimate = estimatePrior(variances.map((variance, i) => ({ variance, degrees: degrees[i] ?? 0 })));
  const rounded = (values: number[]) => values.map((value) => value.toPrecision(4));
  assert.deepEqual(rounded([estimate.variance, estimate.degrees]), rounded(prior));
});
