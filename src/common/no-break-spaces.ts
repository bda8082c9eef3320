/** The units that must stay on one line with their number, as regular expressions. */
const UNITS = ['kB/s', 'MB/s', 'kB', 'MB', 'GB', 'B', 'min', 'ms', 'µs', 'ns', 's', 'CPUs?', 'cores?', '%'];
const BEFORE_UNIT = new RegExp(`(?<=\\d) (?=(?:${UNITS.join('|')})(?![\\w/]))`, 'g');
const AFTER_SIGN = /(?<=[×≥≤<>])[ \u2009](?=\d)/g;

/** Replaces the space between a number and its unit, or after a sign such as ≥, by a no-break space. */
export function withNoBreakSpaces(text: string): string {
  return text.replace(BEFORE_UNIT, '\u00a0').replace(AFTER_SIGN, '\u00a0');
}
