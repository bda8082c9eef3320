import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { meanOf, type Ratio } from '../../results/core/interval.js';
import { type Difference, fitDifferences, type Observation, unpairedDifference } from './block-fit.js';

export type { Observation } from './block-fit.js';

export type BlockModel = ReturnType<typeof fitBlocks>;

/**
 * Fits a model in which the machine may be faster in one block than in another:
 *
 *     log(value) = configuration + block + slope × (share of the CPU that other programs used) + scatter
 *
 * The ratio of two configurations is the exponential of their difference. `block-fit.ts` says how its standard error is estimated.
 *
 * Two cases need another method. If a run measured 0, which has no logarithm, the result is the median of the ratios of all blocks. If the
 * configurations share too few blocks, the result is the ratio of their means over all runs.
 */
export function fitBlocks(observations: readonly Observation[]) {
  const valuesOf = (name: string) =>
    observations.filter(({ configuration }) => configuration === name).map(({ value }) => value);
  const withZero = new Set(observations.flatMap((one) => (one.value <= 0 ? one.configuration : [])));
  const positiveRuns = observations.filter(({ configuration }) => !withZero.has(configuration));
  const logRuns = positiveRuns.map((one) => ({ ...one, value: Math.log(one.value) }));
  const differenceInBlocks = fitDifferences(logRuns);
  const differenceByAnyMethod = (of: string, to: string) =>
    differenceInBlocks([to, of]) ?? unpairedDifference(valuesOf(of), valuesOf(to));
  const ratiosOf = (of: string, to: string) =>
    withZero.has(of) || withZero.has(to) ? ratiosInBlocks(observations, of, to) : [];
  return {
    /** Returns the ratio of the configuration `of` to the configuration `to`. The ratio has an interval if there are enough runs. */
    ratio(of: string, to: string, confidence = 0.95): Ratio {
      const ratios = ratiosOf(of, to);
      const trials = valuesOf(of).length;
      if (ratios.length > 0) return medianRatio(ratios, trials, confidence);
      return toRatio(differenceByAnyMethod(of, to), trials, confidence);
    },
    /** Returns the two-sided p-value for the null hypothesis that the ratio equals `bound`. Undefined if the runs are too few. */
    test(of: string, to: string, bound: number): number | undefined {
      const ratios = ratiosOf(of, to);
      return ratios.length > 0 ? signTest(ratios, bound) : tTest(differenceByAnyMethod(of, to), bound);
    },
    /** Returns the average ratio from each configuration to the next. Undefined if they share too few blocks, or if a run measured 0. */
    trend(configurations: readonly string[]): Ratio | undefined {
      const difference = differenceInBlocks(configurations);
      const trials = Math.min(...configurations.map((name) => valuesOf(name).length));
      return difference && toRatio(difference, trials);
    },
    testTrend(configurations: readonly string[], bound: number): number | undefined {
      const difference = differenceInBlocks(configurations);
      return difference && tTest(difference, bound);
    },
  };
}

function toRatio({ value, standardError, df, method }: Difference, trials: number, confidence = 0.95): Ratio {
  if (Number.isNaN(standardError)) return { value: Math.exp(value), low: null, high: null, trials, method };
  const margin = standardError && standardError * jstat.studentt.inv((1 + confidence) / 2, df);
  const [low, high] = [Math.exp(value - margin), Math.exp(value + margin)];
  return { value: Math.exp(value), low, high, trials, method };
}

/** Returns the two-sided p-value for the null hypothesis that the ratio equals `bound`. */
function tTest({ value, standardError, df }: Difference, bound: number): number | undefined {
  if (Number.isNaN(standardError)) return undefined;
  const distance = value - Math.log(bound);
  // without scatter, there is no doubt on which side of the bound the value lies
  const cdf =
    standardError > 0 ? jstat.studentt.cdf(distance / standardError, df) : (1 + Math.sign(distance)) / 2;
  return 2 * Math.min(cdf, 1 - cdf);
}

/** Returns the sorted ratios of the blocks that have runs of both configurations. Leaves out blocks in which `to` measured only 0. */
function ratiosInBlocks(all: readonly Observation[], of: string, to: string): number[] {
  const ratios = [...groupBy(all, ({ block }) => block).values()].flatMap((runs) => {
    const mean = (name: string) =>
      meanOf(runs.filter(({ configuration }) => configuration === name).map(({ value }) => value));
    return mean(to) > 0 && mean(of) >= 0 ? [mean(of) / mean(to)] : [];
  });
  return ratios.sort((a, b) => a - b);
}

/**
 * The median of the ratios within blocks, for configurations in which some runs measured 0. If a fault stops the service in some runs only,
 * the mean is far from every run. The median's interval begins and ends at ratios of single blocks, and is valid for any distribution. An
 * interval of 95 % needs at least six blocks.
 */
function medianRatio(sorted: readonly number[], trials: number, confidence: number): Ratio {
  const n = sorted.length;
  // the interval goes from the k-th smallest ratio to the k-th largest; with too few ratios, k is 0
  let k = 0;
  while (binomialCdf(k, n) <= (1 - confidence) / 2) k++;
  const hasInterval = k > 0 && sorted[n - 1]! > 0;
  const [low, high] = hasInterval ? [sorted[k - 1]!, sorted[n - k]!] : [null, null];
  return { value: jstat.median(sorted), low, high, trials, method: 'middle of blocks' };
}

/** Returns the p-value of a two-sided sign test, which agrees with the interval of `medianRatio`. */
function signTest(ratios: readonly number[], bound: number): number {
  const below = ratios.filter((ratio) => ratio < bound).length;
  const above = ratios.filter((ratio) => ratio > bound).length;
  return Math.min(1, 2 * binomialCdf(Math.min(below, above), below + above));
}

/** The probability that at most `k` of `n` tosses of a fair coin are heads. */
function binomialCdf(k: number, n: number): number {
  let [probability, sum] = [0.5 ** n, 0];
  for (let i = 0; i <= k; i++) {
    sum += probability;
    probability *= (n - i) / (i + 1);
  }
  return sum;
}
