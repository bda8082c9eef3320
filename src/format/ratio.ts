// How every text and figure writes a ratio and its confidence interval.

export interface RatioWithInterval {
  value: number;
  low?: number | null;
  high?: number | null;
}

export type RatioUnit = '%' | '×';

/** Throughput is a percentage of its baseline, and a time is a factor. */
export const ratioUnitOf = (metric: string): RatioUnit => (/_per_s$|^served$/.test(metric) ? '%' : '×');

/** From here on, a percentage is harder to read than a factor. */
const MAX_PERCENT_RATIO = 10;
const [MIN_DIGITS, MAX_DIGITS] = [2, 4];

/** Returns `5.5% (5.2 to 5.8)` or `11× (9 to 13)`. */
export function formatRatio(ratio: RatioWithInterval, unit: RatioUnit): string {
  const { value, interval } = formatParts(ratio, unit);
  return interval ? `${value} (${interval})` : value;
}

/** The same digits without the interval, for where an error bar shows it. */
export function formatRatioValue(ratio: RatioWithInterval, unit: RatioUnit): string {
  return formatParts(ratio, unit).value;
}

/** Returns `5.2 to 5.8%`. Empty without an interval. */
export function formatRatioInterval(ratio: RatioWithInterval, preferredUnit: RatioUnit): string {
  const { interval, unit } = formatParts(ratio, preferredUnit);
  return interval && interval + unit;
}

function formatParts(
  ratio: RatioWithInterval,
  preferredUnit: RatioUnit,
): { value: string; interval: string; unit: RatioUnit } {
  const unit = ratio.value < MAX_PERCENT_RATIO ? preferredUnit : '×';
  const noChange = unit === '%' ? 100 : 1;
  const value = noChange * ratio.value;
  const ends = ratio.low == null || ratio.high == null ? [] : [noChange * ratio.low, noChange * ratio.high];
  const decimals = decimalsFor(value, ends, noChange);
  const format = (amount: number) => withDecimals(amount, decimals);
  return { value: format(value) + unit, interval: ends.map(format).join(' to '), unit };
}

/** The last digit is the first one of the margin of error. Below a doubling, it is at least a percentage point. */
function decimalsFor(value: number, ends: readonly number[], noChange: number): number {
  if (value === 0 || !Number.isFinite(value)) return 0;
  const margin = Math.min(...ends.map((end) => Math.abs(end - value)));
  return Math.max(
    decimalsForDigits(value, MIN_DIGITS),
    value < 2 * noChange ? decimalsForDigits(noChange, 3) : 0,
    Math.min(decimalsForMargin(value, margin), decimalsForDigits(value, MAX_DIGITS)),
    0,
  );
}

/** How many decimals show so many significant digits. Negative for tens, hundreds and so on. */
export function decimalsForDigits(amount: number, digits: number): number {
  return digits - 1 - Math.floor(Math.log10(Math.abs(Number(amount.toPrecision(digits)))));
}

/** Equal trials have a margin of 0, give or take a floating-point error. That asks for no digit. */
export function decimalsForMargin(value: number, margin: number): number {
  return margin > 1e-9 * Math.abs(value) ? decimalsForDigits(margin, 1) : -Infinity;
}

/** By the number of decimals. Making a formatter takes far longer than using it. */
const formatters: Intl.NumberFormat[] = [];

export function withDecimals(amount: number, decimals: number): string {
  const shown = Math.min(Math.max(0, decimals), 9);
  formatters[shown] ??= new Intl.NumberFormat('en-US', {
    minimumFractionDigits: shown,
    maximumFractionDigits: shown,
  });
  return formatters[shown].format(amount);
}
