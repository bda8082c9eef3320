import { UserError } from './errors.js';

/** A time without a time zone, such as `2026-05-01 12:00:00.123`. The program YCSB writes a colon instead of the decimal point. */
const ZONELESS = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(:\d\d)?(?:[.,:](\d+))?$/;

/** The form in which `dateRange` of danfojs writes times. */
const AMERICAN = /^\d\d?\/\d\d?\/\d{4}, \d\d?:\d\d:\d\d\s[AP]M$/;

/** Marks a time without a zone as UTC, so that its meaning does not depend on the machine. Returns any other text unchanged. */
export function assumeUtc(text: string): string {
  if (AMERICAN.test(text)) return `${text} UTC`;
  return text.replace(
    ZONELESS,
    (_, day, minutes, seconds = ':00', fraction = '0') => `${day}T${minutes}${seconds}.${fraction}Z`,
  );
}

/** Whether a value is a Date, or a text such as `2026-05-01` or `2026-05-01 12:00`. */
export function isInstant(value: unknown): boolean {
  if (typeof value !== 'string') return value instanceof Date;
  return /^\d{4}-\d\d-\d\d($|[T ]\d\d:\d\d)/.test(value) || AMERICAN.test(value);
}

/** The nanoseconds in a unit of Unix time, by its number of digits. From 2001 to 2286, it has 10 in s, 13 in ms, 16 in µs and 19 in ns. */
const NS_BY_DIGITS: Readonly<Record<number, number>> = { 10: 1e9, 13: 1e6, 16: 1e3, 19: 1 };

/** Returns the nanoseconds in the unit of a Unix time, or undefined if the value is none. */
function unitOf(value: unknown): number | undefined {
  if (typeof value !== 'number')
    return NS_BY_DIGITS[/^([1-9]\d*)(\.\d+)?$/.exec(String(value))?.[1]?.length ?? 0];
  for (let low = 1e9, unit = 1e9; unit >= 1; low *= 1000, unit /= 1000)
    if (value >= low && value < low * 10) return unit;
  return undefined;
}

/** Converts a Date, a time as text, or a Unix time in s, ms, µs or ns to Unix time in milliseconds. Returns NaN for anything else. */
export function toUnixMs(value: unknown): number {
  if (value instanceof Date) return value.getTime();
  const unit = unitOf(value);
  if (unit) return unit > 1e6 ? Number(value) * 1000 : Number(value) / (1e6 / unit);
  return isInstant(value) ? Date.parse(assumeUtc(String(value))) : Number.NaN;
}

/** Like {@link toUnixMs}, but exact to the nanosecond. Returns undefined for a value that is no instant. */
export function toUnixNs(value: unknown): bigint | undefined {
  const unit = value instanceof Date ? undefined : unitOf(value);
  if (unit) {
    const [whole = '', fraction = ''] = String(value).split('.');
    return BigInt(whole) * BigInt(unit) + BigInt(Math.round(Number(`0.${fraction}`) * unit));
  }
  const ms = toUnixMs(value);
  if (Number.isNaN(ms)) return undefined;
  const belowMs = typeof value === 'string' && /:\d\d:\d\d[.,:]\d{3}(\d{1,6})/.exec(value)?.[1];
  return BigInt(ms) * 1_000_000n + (belowMs ? BigInt(belowMs.padEnd(6, '0')) : 0n);
}

/**
 * Converts a column of instants with `convert`, such as {@link toUnixMs}. Missing values become NaN.
 * @throws UserError if a value is no instant, or if Unix times have different units, as those of a column of durations would have
 */
export function convertInstants<T>(values: readonly unknown[], convert: (value: unknown) => T | undefined) {
  let firstUnit: number | undefined;
  return values.map((value): T | number => {
    if (value === null || value === undefined || Number.isNaN(value)) return Number.NaN;
    const unit = value instanceof Date ? undefined : unitOf(value);
    firstUnit ??= unit;
    const instant = unit && unit !== firstUnit ? undefined : convert(value);
    if (instant !== undefined && !Number.isNaN(instant)) return instant;
    throw new UserError(
      `expected an instant, received ${value}\nAn instant is a Date, a text such as 2026-05-01 12:00, or a Unix time since 2001, all in s, ms, µs or ns. Convert other values with .map((ms) => new Date(ms))`,
    );
  });
}

/** Converts a Date to ISO text in UTC. Returns any other value unchanged. */
export const dateToJson = (value: unknown) => (value instanceof Date ? value.toJSON() : value);
