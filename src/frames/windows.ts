import { UserError, unknownName } from '../common/errors.js';
import { toUnixMs } from '../common/instants.js';
import { type Grouping, groupingOf } from './groups.js';
import { percentileFraction, presentNumbers, quantileBy } from './statistics.js';
import { isMissing } from './values.js';

const UNIT_MS: Record<string, number> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };
/** `resample` divides a column into spans of equal width. Their number is limited, because even a span without rows takes memory. */
const MAX_SPANS = 10_000_000;

/** The width of a window or span: a number of rows, a number in the unit of the column, or a text such as `10s` for times. */
export type Width = number | string;

/** Converts a column and a width to coordinates on one axis. Times become milliseconds. `valueOf` converts a coordinate back. */
function axisOf(values: readonly unknown[], width: Width) {
  const hasValues = (coordinates: number[]) => coordinates.some((one) => !Number.isNaN(one));
  if (typeof width === 'number') {
    const coordinates = values.map((value) => (typeof value === 'number' ? value : Number.NaN));
    if (width > 0 && hasValues(coordinates)) return { coordinates, width, valueOf: (one: number) => one };
  }
  const [, count, unit = ''] = /^(\d*\.?\d*) ?(ms|s|min|h|d)$/i.exec(String(width)) ?? [];
  const widthMs = Number(count || 1) * (UNIT_MS[unit.toLowerCase()] ?? 0);
  const coordinates = values.map(toUnixMs);
  if (widthMs > 0 && hasValues(coordinates))
    return { coordinates, width: widthMs, valueOf: (ms: number) => new Date(ms) };
  throw new UserError(
    `the width ${width} does not fit a column with values such as ${values.find((value) => !isMissing(value))}\nFor numbers, expected a number above 0. For times, expected a text such as 500ms, 10s, 5min, 1h or 1d`,
  );
}

/** Groups rows into spans of equal width, for `resample`. A span without rows is also a group. */
export function spansOf(values: readonly unknown[], width: Width): Grouping {
  if (values.length === 0) return groupingOf([[]], []);
  const axis = axisOf(values, width);
  // 1e-9 makes up for rounding errors: 0.6 / 0.2 is a little less than 3
  const spans = axis.coordinates.map((coordinate) => Math.floor(coordinate / axis.width + 1e-9));
  const present = spans.filter((span) => !Number.isNaN(span));
  const first = present.reduce((a, b) => Math.min(a, b));
  const length = present.reduce((a, b) => Math.max(a, b)) - first + 1;
  if (length > MAX_SPANS)
    throw new UserError(`${width} gives ${length} spans, more than ${MAX_SPANS}: choose a longer width`);
  const rows = Array.from({ length }, (): number[] => []);
  for (let row = 0; row < spans.length; row++) rows[spans[row]! - first]?.push(row);
  return groupingOf([rows.map((_, i) => axis.valueOf((first + i) * axis.width))], rows);
}

/** Makes a moving window that ends at each row, for `rolling`. As in pandas, a width of n rows gives NaN for the first n - 1 rows. */
export function windowsOf(values: readonly unknown[] | undefined, width: Width, rowCount: number): Grouping {
  if (!values && !(Number.isInteger(Number(width)) && Number(width) >= 1))
    throw new UserError(
      `${width} is not a valid number of rows: for a span of time, name the column of times with the option "on"`,
    );
  const starts = values?.length ? windowStarts(axisOf(values, width)) : undefined;
  const minCount = starts ? 1 : Number(width);
  return {
    keys: [values ?? new Array(rowCount).fill(0).map((_, i) => i)],
    rows: [],
    aggregate: (column, name, source) => {
      presentNumbers(column, source); // throws if a value is not numeric
      const usable = new Float64Array(rowCount);
      const usableBefore = new Int32Array(rowCount + 1);
      let count = 0;
      for (let row = 0; row < rowCount; row++) {
        const value = Number(column[row] ?? Number.NaN);
        if (Number.isFinite(value)) usable[count++] = value; // as in pandas, infinite values count as missing
        usableBefore[row + 1] = count;
      }
      const statistic = movingStatistic(usable.subarray(0, count), name);
      return column.map((_, row) => {
        const from = usableBefore[starts?.[row] ?? Math.max(0, row + 1 - Number(width))]!;
        const to = usableBefore[row + 1]!;
        return to - from < minCount ? Number.NaN : statistic(from, to);
      });
    },
  };
}

/** Returns, for each row, the position of the first row in its window. */
function windowStarts({ coordinates, width }: ReturnType<typeof axisOf>): number[] {
  if (coordinates.some(Number.isNaN))
    throw new UserError('the option "on" needs a value in each row: leave out the other rows with .dropNa()');
  let start = 0;
  return coordinates.map((end, row) => {
    if (!(row === 0 || end >= coordinates[row - 1]!))
      throw new UserError(
        'the rows must be sorted by the column of the option "on": call .sortValues(…) first',
      );
    // 1e-9 makes up for rounding errors: 0.6 - 0.2 is a little less than 0.4
    while (coordinates[start]! <= end - width * (1 - 1e-9)) start++;
    return start;
  });
}

const QUANTILES: Readonly<Record<string, number>> = { min: 0, median: 0.5, max: 1 };

/** Computes a statistic of the values from position `from` up to, but not including, `to`. Neither may decrease from call to call. */
type MovingStatistic = (from: number, to: number) => number;

function movingStatistic(values: Float64Array, name: string): MovingStatistic {
  const fraction = QUANTILES[name] ?? percentileFraction(name);
  if (fraction !== undefined) return movingQuantile(values, fraction);
  const sum = movingSum(values, (value) => value);
  // the variance is computed from distances to a value in the window, because the squares of large values would lose digits
  const distances = movingSum(values, (value, originValue) => value - originValue);
  const squares = movingSum(values, (value, origin) => (value - origin) ** 2);
  const variance: MovingStatistic = (from, to) =>
    Math.max(0, squares(from, to) - distances(from, to) ** 2 / (to - from)) / (to - from - 1);
  const formulas: Readonly<Record<string, MovingStatistic>> = {
    count: (from, to) => to - from,
    sum,
    mean: (from, to) => sum(from, to) / (to - from),
    var: variance,
    std: (from, to) => Math.sqrt(variance(from, to)),
  };
  if (formulas[name]) return formulas[name];
  throw unknownName('statistic of a window', name, [...Object.keys({ ...formulas, ...QUANTILES }), 'p99']);
}

/**
 * Sums a term for each value. It never subtracts a value that leaves the window, because 1e17 + 1 - 1e17 gives 0. Instead, it sums
 * outwards in both directions from `origin`, a position in the window, and starts again once the window has moved past that position.
 */
function movingSum(
  values: Float64Array,
  term: (value: number, originValue: number) => number,
): MovingStatistic {
  const leftSums = new Float64Array(values.length);
  let [origin, end, rightSum] = [-1, 0, 0];
  return (from, to) => {
    if (from > origin) {
      origin = to - 1;
      for (let i = origin - 1; i >= from; i--)
        leftSums[i] = leftSums[i + 1]! + term(values[i]!, values[origin]!);
      end = origin;
      rightSum = 0;
    }
    while (end < to) rightSum += term(values[end++]!, values[origin]!);
    return leftSums[from]! + rightSum;
  };
}

/** Counts the values of the window by rank in a Fenwick tree, which finds the n-th smallest value in logarithmic time. */
function movingQuantile(values: Float64Array, fraction: number): MovingStatistic {
  const order = [...values.keys()].sort((a, b) => values[a]! - values[b]!);
  const ranks = new Int32Array(values.length);
  for (const [rank, position] of order.entries()) ranks[position] = rank;
  const size = 2 ** Math.ceil(Math.log2(values.length + 1));
  const counts = new Int32Array(size + 1);
  const update = (position: number, sign: 1 | -1) => {
    for (let i = ranks[position]! + 1; i <= size; i += i & -i) counts[i]! += sign;
  };
  const nthSmallest = (nth: number) => {
    let [rank, remaining] = [0, nth];
    for (let step = size / 2; step >= 1; step /= 2) {
      if (counts[rank + step]! > remaining) continue;
      rank += step;
      remaining -= counts[rank]!;
    }
    return values[order[rank]!]!;
  };
  let [start, end] = [0, 0];
  return (from, to) => {
    while (end < to) update(end++, 1);
    while (start < from) update(start++, -1);
    return quantileBy(nthSmallest, to - from, fraction);
  };
}
