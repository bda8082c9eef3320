// What the variances of all rows say about the variance of each: Smyth's (2004) estimator, as in limma's `fitFDist`.

import jstat from 'jstat';
import { meanOf, moments } from '../../results/core/interval.js';

interface Variance {
  variance: number;
  degrees: number;
}

/** jstat lacks the digamma and trigamma functions, so they are central differences of its log-gamma function. */
const STEP = 1e-3;

/** The more the rows' variances differ beyond chance, the fewer degrees of freedom the prior has. They must be positive. */
export function estimatePrior(rows: readonly Variance[]): Variance {
  const meanVariance = meanOf(rows.map(({ variance }) => variance));
  if (rows.length < 2) return { variance: meanVariance, degrees: 0 };
  const logs = moments(rows.map(({ variance, degrees }) => Math.log(variance) - logMoments(degrees).mean));
  const excess = logs.variance - meanOf(rows.map(({ degrees }) => logMoments(degrees).variance));
  if (excess <= 0) return { variance: meanVariance, degrees: Infinity };
  let priorDegrees = 1;
  // that variance falls with the first to second power of the degrees, so each step at least halves the error
  for (let step = 0; step < 30; step++) priorDegrees *= Math.sqrt(logMoments(priorDegrees).variance / excess);
  return { variance: Math.exp(logs.mean + logMoments(priorDegrees).mean), degrees: priorDegrees };
}

/** The moments of the logarithm of a sample variance whose true value is 1. */
function logMoments(degrees: number): Record<'mean' | 'variance', number> {
  const half = degrees / 2;
  const step = STEP * half;
  const rise = jstat.gammaln(half + step) - jstat.gammaln(half);
  const riseBefore = jstat.gammaln(half) - jstat.gammaln(half - step);
  const digamma = (rise + riseBefore) / (2 * step);
  return { mean: digamma - Math.log(half), variance: (rise - riseBefore) / step ** 2 };
}
