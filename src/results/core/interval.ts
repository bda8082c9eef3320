import jstat from 'jstat';

/** An estimate with its 95 % interval, which is null if there are too few trials. */
export interface Estimate {
  value: number;
  low: number | null;
  high: number | null;
  trials: number;
}

export interface Ratio extends Estimate {
  /** Null for the ratio of a configuration to itself. */
  method: 'mean' | null;
}

/**
 * The mean over trials, with a 95 % interval by Student's t. The interval is clipped at 0, because nothing that we measure can be negative.
 *
 * If trials scatter normally or are slightly skewed, the interval contains the true mean in 93 to 97 % of campaigns. If they are strongly
 * skewed (exponential, for example), it does so in 88 to 92 %. The usual bootstrap would be worse: 75 % with three trials.
 */
export function meanEstimate(values: readonly number[]): Estimate {
  const { low, ...rest } = unclippedMean(values);
  return { ...rest, low: low === null ? null : Math.max(0, low) };
}

/** Returns the mean of shares. Its interval is clipped at 1, because no share is larger. */
export function fractionEstimate(shares: readonly number[]): Estimate {
  const { high, ...mean } = meanEstimate(shares);
  return { ...mean, high: high && Math.min(1, high) };
}

/** Returns the geometric mean of positive values. Its interval is computed from the mean of their logarithms. */
export function geometricEstimate(values: readonly number[]): Estimate {
  const { value, low, high, trials } = unclippedMean(values.map(Math.log));
  const expOrNull = (one: number | null) => (one === null ? null : Math.exp(one));
  return { value: Math.exp(value), low: expOrNull(low), high: expOrNull(high), trials };
}

/** Like `meanEstimate`, for values that may be negative, such as differences. */
export function unclippedMean(values: readonly number[]): Estimate {
  const trials = values.length;
  const { mean, variance } = moments(values);
  if (trials < 2) return { value: mean, low: null, high: null, trials };
  const halfWidth = criticalT(trials - 1) * Math.sqrt(variance / trials);
  return { value: mean, low: mean - halfWidth, high: mean + halfWidth, trials };
}

/** The median, with an interval between two of the values that has at least 95% confidence for any distribution. It needs six values. */
export function medianEstimate(values: readonly number[]): Estimate {
  const sorted = values.toSorted((a, b) => a - b);
  const trials = sorted.length;
  // the chance that at most `count` values lie below the median, by the binomial distribution
  const tailOf = (count: number): number => Number(jstat.ibeta(0.5, trials - count, count + 1));
  let rank = Math.floor((trials - 1) / 2);
  while (rank >= 0 && tailOf(rank) > 0.025) rank -= 1;
  const value = meanOf(sorted.slice(Math.floor((trials - 1) / 2), Math.floor(trials / 2) + 1));
  return { value, low: sorted[rank] ?? null, high: sorted[trials - 1 - rank] ?? null, trials };
}

const criticalValues = new Map<number, number>();

/** For a 95% interval. jStat finds it by iteration, and a CDF needs it for thousands of points. */
function criticalT(degreesOfFreedom: number): number {
  const t = criticalValues.get(degreesOfFreedom) ?? jstat.studentt.inv(0.975, degreesOfFreedom);
  criticalValues.set(degreesOfFreedom, t);
  return t;
}

/** Returns the mean, and the sample variance (divided by n − 1). */
export function moments(values: readonly number[]) {
  const mean = meanOf(values);
  return { mean, variance: sumOf(values.map((value) => (value - mean) ** 2)) / (values.length - 1) };
}

export function meanOf(values: readonly number[]): number {
  return sumOf(values) / values.length;
}

export function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}
