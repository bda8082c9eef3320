/** Returns a number of bytes with a decimal prefix: `1.5 MB`. */
export function bytes(value: number): string {
  const rounded = Number(value.toPrecision(3));
  const power = Math.min(3, Math.floor(Math.log10(Math.max(rounded, 1)) / 3));
  return `${rounded / 1000 ** power} ${['B', 'kB', 'MB', 'GB'][power]}`;
}

/** Returns a number as text, with three significant digits, and commas between thousands. */
export function number(value: number): string {
  const rounded = Number(value.toPrecision(3));
  return Math.abs(rounded) >= 1000 ? Math.round(rounded).toLocaleString('en-US') : String(rounded);
}
