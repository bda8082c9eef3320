import { UserError } from '../common/errors.js';
import { isMissing, toComparable } from './values.js';

/** Computes a statistic. `source` names the column or row in errors. */
export type Statistic<T> = (values: readonly unknown[], source: string) => T;

/** As in pandas, missing values are left out. If no values remain, count and sum are 0, and the other statistics are NaN. */
export const statistics: Readonly<Record<string, Statistic<unknown>>> = {
  count: (values) => values.filter((value) => !isMissing(value)).length,
  mean: (...args) => mean(presentNumbers(...args)),
  std: (...args) => Math.sqrt(variance(presentNumbers(...args))),
  min: (values) => extremeOf(values, (a, b) => a < b),
  median: (...args) => quantile(presentNumbers(...args).sort(), 0.5),
  max: (values) => extremeOf(values, (a, b) => a > b),
  var: (...args) => variance(presentNumbers(...args)),
  sum: (...args) => sum(presentNumbers(...args)),
};

/** Cumulative statistics have one result per value, such as the sum up to that value. The result for a missing value is NaN. */
export const cumulative: Readonly<Record<string, Statistic<number[]>>> = {
  cumsum: accumulate((total, value) => total + value),
  cumprod: accumulate((total, value) => total * value),
  cummax: accumulate(Math.max),
  cummin: accumulate(Math.min),
};

/** Returns 0.99 for `p99`, 0.999 for `p99.9` and so on, and undefined for other names. */
export function percentileFraction(name: string): number | undefined {
  const [, percent] = /^p(\d+(?:\.\d+)?)$/.exec(name) ?? [];
  return percent === undefined || Number(percent) > 100 ? undefined : Number(percent) / 100;
}

export function checkFraction(fraction: number): number {
  if (typeof fraction === 'number' && fraction >= 0 && fraction <= 1) return fraction;
  throw new UserError(`quantile: expected a number from 0 to 1, such as 0.99, received ${fraction}`);
}

/** Returns a quantile of sorted numbers. Between two numbers, it interpolates as pandas and DuckDB's `quantile_cont` do. */
export function quantile(sorted: ArrayLike<number>, fraction: number): number {
  return quantileBy((position) => sorted[position]!, sorted.length, checkFraction(fraction));
}

/** Like {@link quantile}, but reads the sorted numbers through a function. */
export function quantileBy(valueAt: (position: number) => number, length: number, fraction: number): number {
  if (length === 0) return Number.NaN;
  const position = fraction * (length - 1);
  const lower = Math.floor(position);
  const value = valueAt(lower);
  return position === lower ? value : value + (valueAt(lower + 1) - value) * (position - lower);
}

function accumulate(combine: (total: number, value: number) => number): Statistic<number[]> {
  return (values, source) => {
    let total: number | undefined;
    presentNumbers(values, source); // throws if a value is not numeric
    return values.map((value) => {
      if (isMissing(value)) return Number.NaN;
      total = total === undefined ? Number(value) : combine(total, Number(value));
      return total;
    });
  };
}

/** Returns the minimum or maximum, depending on `isBetter`. It also works for strings. */
function extremeOf(values: readonly unknown[], isBetter: (a: number, b: number) => boolean): unknown {
  const keys = toComparable(values) as readonly number[];
  let best: number | undefined;
  for (let i = 0; i < values.length; i++)
    if (!isMissing(values[i]) && (best === undefined || isBetter(keys[i]!, keys[best]!))) best = i;
  return best === undefined ? Number.NaN : values[best];
}

/** Returns the values that are not missing, as numbers. @throws UserError if one is neither a number nor a boolean */
export function presentNumbers(values: readonly unknown[], source: string): Float64Array {
  const present = new Float64Array(values.length);
  let length = 0;
  for (let i = 0; i < values.length; i++) {
    const value = values[i];
    if (isMissing(value)) continue;
    if (typeof value !== 'number' && typeof value !== 'boolean')
      throw new UserError(
        `Can't perform math operation on ${source}\nChoose columns of numbers: .loc({ columns: […] }), or .col([…]) for groups`,
      );
    present[length++] = Number(value);
  }
  return present.subarray(0, length);
}

function sum(values: Float64Array): number {
  let total = 0;
  for (let i = 0; i < values.length; i++) total += values[i]!;
  return total;
}

function mean(values: Float64Array): number {
  return sum(values) / values.length;
}

function variance(values: Float64Array): number {
  const average = mean(values);
  const squares = sum(values.map((value) => (value - average) ** 2));
  return values.length > 1 ? squares / (values.length - 1) : Number.NaN;
}
