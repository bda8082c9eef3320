// Writes the numbers of a column as pandas does with its default precision.

const DECIMALS = 6;
/** pandas changes to exponents where large numbers need more characters than this. */
const MAX_LENGTH = DECIMALS + 6;

/** Returns a function that gives all numbers of a column the decimals that the longest of them needs. */
export function numberFormatter(column: readonly unknown[]): (value: number) => string {
  const numbers = column.filter((value): value is number => Number.isFinite(value));
  if (numbers.every(Number.isSafeInteger)) return String;

  const decimalsOf = (value: number) => value.toFixed(DECIMALS).replace(/0+$/, '').split('.')[1]?.length ?? 0;
  const decimals = Math.max(1, ...numbers.map(decimalsOf));
  const sizes = numbers.map(Math.abs);
  const hasTiny = sizes.some((size) => size > 0 && size < 10 ** -DECIMALS);
  // the 1 is the place of the sign
  const hasHuge = sizes.some((size) => size > 1e6 && size.toFixed(decimals).length + 1 > MAX_LENGTH);
  if (!hasTiny && !hasHuge) return (value) => value.toFixed(decimals);
  return (value) => value.toExponential(DECIMALS).replace(/(?<=e[+-])\d$/, '0$&');
}
