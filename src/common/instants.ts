/** A time without a time zone, such as `2026-05-01 12:00:00.123`. The program YCSB writes a colon instead of the decimal point. */
const ZONELESS = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(:\d\d)?(?:[.,:](\d+))?$/;

/** Marks a time without a zone as UTC, so that its meaning does not depend on the machine. Returns any other text unchanged. */
export function assumeUtc(text: string): string {
  return text.replace(
    ZONELESS,
    (_, day, minutes, seconds = ':00', fraction = '0') => `${day}T${minutes}${seconds}.${fraction}Z`,
  );
}

/** Whether a value is a Date, or a text such as `2026-05-01` or `2026-05-01 12:00`. */
export function isInstant(value: unknown): boolean {
  return value instanceof Date || /^\d{4}-\d\d-\d\d($|[T ]\d\d:\d\d)/.test(String(value));
}

/** Converts a Date, a time as text, or Unix time in nanoseconds to Unix time in milliseconds. Returns NaN for anything else. */
export function toUnixMs(value: unknown): number {
  if (value instanceof Date) return value.getTime();
  if (/^\d{16,19}$/.test(String(value))) return Number(value) / 1e6;
  return isInstant(value) ? Date.parse(assumeUtc(String(value))) : Number.NaN;
}

/** Converts a Date to ISO text in UTC. Returns any other value unchanged. */
export const dateToJson = (value: unknown) => (value instanceof Date ? value.toJSON() : value);
