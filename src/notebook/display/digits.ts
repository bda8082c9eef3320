// Writes the numbers of a column with the same decimals.

/** A column that needs no more decimals than this is not rounded. */
const EXACT_DECIMALS = 3;
const MAX_DECIMALS = 6;
/** A rounded column has at least this many significant digits of its smallest and its largest number. */
const DIGITS = { smallest: 3, largest: 4 };
/** Below this, the most decimals would show too few digits. */
const TINY = 1e-4;
/** A rate or a percentage that is nearly whole must not look whole. */
const WHOLES = [1, 100];

export function numberFormatter(column: readonly unknown[]): (value: number) => string {
  const numbers = column.filter((value): value is number => Number.isFinite(value));
  if (numbers.every(Number.isSafeInteger)) return String;

  const sizes = numbers.map(Math.abs).filter((size) => size > 0);
  const [smallest, largest] = [Math.min(...sizes), Math.max(...sizes)];
  if (smallest < TINY) return (value) => value.toExponential(DIGITS.largest - 1);

  const needed = Math.max(1, ...numbers.map(decimalsOf));
  const enough = Math.max(1, decimalsFor(smallest, DIGITS.smallest), decimalsFor(largest, DIGITS.largest));
  let decimals = needed <= EXACT_DECIMALS ? needed : Math.min(needed, enough);
  const distinctAt = (places: number) =>
    new Set([...numbers, ...WHOLES].map((value) => value.toFixed(places))).size;
  while (distinctAt(decimals) < distinctAt(needed)) decimals++;
  return (value) => value.toFixed(decimals);
}

function decimalsOf(value: number): number {
  return value.toFixed(MAX_DECIMALS).replace(/0+$/, '').split('.')[1]?.length ?? 0;
}

function decimalsFor(size: number, significantDigits: number): number {
  return significantDigits - 1 - Math.floor(Math.log10(size));
}
