// The statistics of groups of rows, for `summarize` and `plot`. They are computed as those of the figures are.

import {
  type Estimate,
  meanEstimate,
  medianEstimate,
  moments,
  unclippedMean,
} from '../../results/core/interval.js';
import { type BlockValue, pValueOfInterval, ratioOfMeans } from '../../results/performance/ratio.js';
import { countUnbounded, eachStatistic } from '../../results/performance/summaries.js';
import { isPercentile } from '../../vocabulary/percentiles.js';
import type { Columns } from '../data/rows.js';
import { blockKey, requireSameBlocks } from './blocks.js';
import { numberOf } from './encoding.js';
import type { Center, Spread } from './options.js';

/** The numbers of the rows in a group. */
type Group = readonly number[];

export interface Grouping {
  columns: Columns;
  /** The column to summarize. */
  field: string;
  groups: readonly Group[];
  /** For each group, the position of its baseline among the groups, if it has one. */
  baselines: readonly (number | undefined)[];
}

export interface GroupSummary {
  /** Null without values, if a percentile fell on failed requests, and for the mean of an infinite value. */
  estimate: Estimate | null;
  /** Null unless the baseline's estimate is above 0. */
  ratio: (Omit<Estimate, 'trials'> & { p: number | null }) | null;
}

export function summarizeGroups(grouping: Grouping, center: Center): GroupSummary[] {
  const { columns, field, groups, baselines } = grouping;
  const valuesByGroup = groups.map((group) => valuesOf(columns, field, group));
  const hasNegatives = valuesByGroup.some((values) => values.some((value) => value < 0));
  const meanOf = hasNegatives ? unclippedMean : meanEstimate;
  const estimates = groups.map((group, index) => {
    const values = valuesByGroup[index] ?? [];
    if (values.length === 0 || isUnbounded(columns, field, group)) return null;
    if (center === 'median') return medianEstimate(values);
    return values.every(Number.isFinite) ? meanOf(values) : null;
  });

  return estimates.map((estimate, index) => {
    const baseline = baselines[index] ?? -1;
    const divisor = estimates[baseline]?.value ?? 0;
    if (!estimate || divisor <= 0 || divisor === Infinity) return { estimate, ratio: null };
    if (baseline === index || center === 'median')
      return { estimate, ratio: { value: estimate.value / divisor, low: null, high: null, p: null } };

    const [dividends = [], divisors = []] = [groups[index], groups[baseline]].map((group = []) =>
      sampleOf(columns, field, group),
    );
    requireSameBlocks(columns, dividends, divisors);
    const ratio = ratioOfMeans(dividends, divisors);
    const { value, high } = ratio;
    // the interval is clipped at 0
    const low = hasNegatives && high !== null ? 2 * value - high : ratio.low;
    return { estimate, ratio: { value, low, high, p: pValueOfInterval(ratio) } };
  });
}

/** The standard deviation is that of a sample, as in pandas. A single value has none. */
export function spreadOf(unsorted: readonly number[]): Record<'sd' | 'min' | 'max', number> {
  const values = unsorted.toSorted((a, b) => a - b);
  const [min = Number.NaN, max = Number.NaN] = [values[0], values.at(-1)];
  return { sd: values.length > 1 ? Math.sqrt(moments(values).variance) : Number.NaN, min, max };
}

export const SPREAD_NAMES: Record<Spread, string> = {
  ci: '95% confidence interval',
  sd: '± standard deviation',
  range: 'minimum to maximum',
};

/** The values that a group has. Infinity is one: it stands for a trial that never recovered. */
export function valuesOf(columns: Columns, field: string, group: Group): number[] {
  const values = columns.get(field) ?? [];
  return group.map((row) => numberOf(values[row])).filter((value) => !Number.isNaN(value));
}

/** Like `valuesOf`, with the block of each value. Only a ratio needs that. */
export function sampleOf(columns: Columns, field: string, group: Group): BlockValue[] {
  const values = columns.get(field) ?? [];
  const all = group.map((row) => ({ value: numberOf(values[row]), block: blockKey(columns, row) }));
  return all.filter(({ value }) => !Number.isNaN(value));
}

export function hasInfinity(columns: Columns, field: string, group: Group): boolean {
  return valuesOf(columns, field, group).some((value) => !Number.isFinite(value));
}

/** Whether these are rows of `performance` in which a percentile fell on failed requests. The mean of the others would be too low. */
export function isUnbounded(columns: Columns, field: string, group: Group): boolean {
  if (!isPercentile(field)) return false;
  const rows = group.map((row) =>
    eachStatistic((name) => {
      const value = numberOf(columns.get(name)?.[row]);
      return Number.isFinite(value) ? value : null;
    }),
  );
  return countUnbounded({ rows }, field) > 0;
}
