import { UserError, unknownName } from '../errors.js';
import { toUnixMs } from '../instants.js';
import { type Grouping, groupingOf } from './groups.js';
import { percentileFraction, presentNumbers, quantileBy } from './statistics.js';
import { isMissing, sortedPositions } from './values.js';

const UNIT_MS: Record<string, number> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };
/** Spans are limited because each one takes memory, even if it has no rows. */
const MAX_SPANS = 10_000_000;

/** The width of a window or span: a number of rows, a number in the unit of the column, or a text such as `10s` for times. */
export type Width = number | string;

interface Axis {
  readonly coordinates: readonly number[];
  readonly width: number;
  valueOf(coordinate: number): unknown;
}

/** Converts a column and a width to coordinates on one axis. Times become milliseconds. */
function axisOf(values: readonly unknown[], width: Width): Axis {
  const hasValues = (coordinates: number[]) => coordinates.some((one) => !Number.isNaN(one));
  if (typeof width === 'number') {
    const coordinates = values.map((value) => (typeof value === 'number' ? value : Number.NaN));
    if (width > 0 && hasValues(coordinates)) return { coordinates, width, valueOf: (one) => one };
  }
  const [, count, unit = ''] = /^(\d*\.?\d*) ?(ms|s|min|h|d)$/i.exec(String(width)) ?? [];
  const widthMs = Number(count || 1) * (UNIT_MS[unit.toLowerCase()] ?? 0);
  const coordinates = values.map(toUnixMs);
  if (widthMs > 0 && hasValues(coordinates))
    return { coordinates, width: widthMs, valueOf: (ms) => new Date(ms) };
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
  spans.forEach((span, row) => {
    rows[span - first]?.push(row);
  });
  return groupingOf([rows.map((_, i) => axis.valueOf((first + i) * axis.width))], rows);
}

/** Makes a moving window that ends at each row, for `rolling`. As in pandas, a width of n rows gives NaN for the first n - 1 rows. */
export function windowsOf(values: readonly unknown[] | undefined, width: Width, rowCount: number): Grouping {
  if (!values && !(Number.isInteger(Number(width)) && Number(width) >= 1))
    throw new UserError(
      `${width} is not a valid number of rows: for a span of time, name the column of times with the option "on"`,
    );
  const starts = values?.length ? windowStarts(axisOf(values, width)) : undefined;
  const startOf = (row: number) => starts?.[row] ?? row + 1 - Number(width);
  return {
    keys: [values ?? Array.from({ length: rowCount }, (_, i) => i)],
    rows: [],
    aggregate: (column, name, source) => {
      presentNumbers(column, source); // throws if a value is not numeric
      // as in pandas, infinite values count as missing, because they could not be subtracted from the window's sum again
      const isUsable = (value: unknown) => !isMissing(value) && Number.isFinite(Number(value));
      const values = column.map((value) => (isUsable(value) ? Number(value) : Number.NaN));
      return windowStatistics(values, name, startOf, starts ? 1 : Number(width));
    },
  };
}

/** Returns, for each row, the position of the first row in its window. */
function windowStarts({ coordinates, width }: Axis): number[] {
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

/** Computes a statistic of each window with at least `minCount` values. Each value is added and removed once, whatever the width. */
function windowStatistics(
  values: readonly number[],
  name: string,
  startOf: (row: number) => number,
  minCount: number,
): number[] {
  let start = 0;
  let count = 0;
  let sum = 0;
  let squares = 0;
  // `squares` sums (value - origin)² rather than value², because the squares of large values would lose digits
  const origin = values.find((value) => !Number.isNaN(value)) ?? 0;
  const variance = () =>
    count > 1 ? Math.max(0, squares - (sum - count * origin) ** 2 / count) / (count - 1) : Number.NaN;
  const formulas: Readonly<Record<string, () => number>> = {
    count: () => count,
    sum: () => sum,
    mean: () => sum / count,
    var: variance,
    std: () => Math.sqrt(variance()),
  };
  const fraction = QUANTILES[name] ?? percentileFraction(name);
  const sorted = fraction === undefined ? undefined : sortedWindow(values);
  const compute = sorted ? () => quantileBy(sorted.valueAt, count, fraction!) : formulas[name];
  if (!compute)
    throw unknownName('statistic of a window', name, [...Object.keys({ ...formulas, ...QUANTILES }), 'p99']);
  const update = (row: number, sign: 1 | -1) => {
    const value = values[row]!;
    if (Number.isNaN(value)) return;
    count += sign;
    // an empty window resets the sums, so that rounding errors do not carry over
    sum = count === 0 ? 0 : sum + sign * value;
    squares = count === 0 ? 0 : squares + sign * (value - origin) ** 2;
    sorted?.update(row, sign);
  };
  return values.map((_, row) => {
    update(row, 1);
    for (const from = startOf(row); start < from; start++) update(start, -1);
    return count < minCount ? Number.NaN : compute();
  });
}

/** Keeps the values of a window in a Fenwick tree, which finds the n-th smallest value in logarithmic time. */
function sortedWindow(values: readonly number[]) {
  const order = sortedPositions(values);
  const ranks = new Int32Array(values.length);
  for (const [rank, row] of order.entries()) ranks[row] = rank;
  const size = 2 ** Math.ceil(Math.log2(values.length + 1));
  const counts = new Int32Array(size + 1);
  return {
    update(row: number, sign: 1 | -1) {
      for (let i = ranks[row]! + 1; i <= size; i += i & -i) counts[i]! += sign;
    },
    valueAt(nth: number) {
      let [rank, remaining] = [0, nth];
      for (let step = size; step >= 1; step /= 2) {
        const next = rank + step;
        if (next > size || counts[next]! > remaining) continue;
        rank = next;
        remaining -= counts[next]!;
      }
      return values[order[rank]!]!;
    },
  };
}
