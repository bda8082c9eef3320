// SQL that reads numbers and dates as people write them, for tables and logs alike.

import type { Shift } from './logs/layout.js';

/** Returns the text of a number without its marks for thousands, and with a point for decimals. */
export function plainNumberSql(text: string, hasDecimalComma = false): string {
  const [thousands, decimal] = hasDecimalComma ? ['.', ','] : [',', '.'];
  const marks = `[${thousands} ''’\u00a0\u202f]`;
  const isGrouped = `regexp_matches(${text}, '^[-+]?\\d{1,3}(${marks}\\d{3})+([${decimal}]\\d*)?$')`;
  const digits = `if(${isGrouped}, regexp_replace(${text}, '${marks}', '', 'g'), ${text})`;
  return hasDecimalComma ? `translate(${digits}, ',.', '.!')` : digits;
}

const HALF_DAY_NS = 12 * 3600e9;

/** Returns the Unix time in ns of a date that begins with its year, or null. Without a zone, it is read as UTC. */
export function instantSql(text: string): string {
  const half = `upper(regexp_extract(${text}, '(?i)\\d\\W?([AP])\\.?M\\b', 1))`;
  const withoutHalf = `regexp_replace(replace(${text}, ',', '.'), '(?i)(\\d)\\W?[AP]\\.?M\\b\\.?', '\\1')`;
  // Go and Ruby write a blank before the offset, and Go the zone's name after it
  const date = `regexp_replace(${withoutHalf}, ' ([-+]\\d\\d(:?\\d\\d)?)( [A-Z]+)?$', '\\1')`;
  const isTwelve = `regexp_matches(${text}, '[T ]12:')::INTEGER`;
  const halfDays = `CASE ${half} WHEN 'A' THEN -${isTwelve} WHEN 'P' THEN 1 - ${isTwelve} ELSE 0 END`;
  return `(TRY(epoch_ns(${date}::TIMESTAMPTZ_NS)) + ${halfDays} * ${HALF_DAY_NS})`;
}

/** Turns times on a local clock into times that go on evenly. */
export function shiftedSql(ns: string, [first, ...later]: readonly Shift[] = []): string {
  if (!first) return ns;
  const nsOf = (ms: number) => `(${ms}::BIGINT * 1000000)`;
  const cases = later
    .toReversed()
    .map(({ fromMs, byMs }) => `WHEN ${ns} >= ${nsOf(fromMs)} THEN ${nsOf(byMs)}`);
  return `${ns} + CASE ${cases.join(' ')} ELSE ${nsOf(first.byMs)} END`;
}
