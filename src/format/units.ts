/** How the values of a measure are rounded and written. */
export interface Unit {
  /** Empty for a count. */
  readonly symbol: string;
  decimals(value: number, isBound: boolean): number;
}

/** Tenths up to 10 s, and whole seconds from there. */
export const SECONDS: Unit = {
  symbol: 's',
  decimals: (seconds, isBound) => (seconds < (isBound ? 10 : 9.95) ? 1 : 0),
};

/** The same, but a time that would look like none gets thousandths. */
export const SHORT_SECONDS: Unit = {
  symbol: 's',
  decimals: (value, isBound) =>
    value > 0 && rounded(SECONDS, { value, isBound }) === 0 ? 3 : SECONDS.decimals(value, isBound),
};

export const COUNT: Unit = { symbol: '', decimals: () => 0 };

export interface Amount {
  readonly value: number;
  /** Whether the true value may be larger. */
  readonly isBound: boolean;
}

export const BOUND_SIGN = '≥';

/** Times are recorded in nanoseconds. */
const MAX_DECIMALS = 9;

/** A lower bound is rounded down, because rounding up would claim too much. */
export function rounded(
  unit: Unit,
  { value, isBound }: Amount,
  decimals = unit.decimals(value, isBound),
): number {
  return (isBound ? Math.floor : Math.round)(value * 10 ** decimals) / 10 ** decimals;
}

/**
 * Returns an amount without its unit: `4.9`, `28`, `≥ 46` or `1,200`.
 * @param limit an amount above it gets as many decimals as it takes to show that
 */
export function numberText(unit: Unit, amount: Amount, limit = Number.POSITIVE_INFINITY): string {
  let decimals = unit.decimals(amount.value, amount.isBound);
  while (amount.value > limit && rounded(unit, amount, decimals) <= limit && decimals < MAX_DECIMALS)
    decimals++;
  const digits = rounded(unit, amount, decimals).toLocaleString('en-US', {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return amount.isBound ? `${BOUND_SIGN} ${digits}` : digits;
}

export function countText(value: number): string {
  return numberText(COUNT, { value, isBound: false });
}

export function withUnit({ symbol }: Unit, number: string | number): string {
  return symbol ? `${number} ${symbol}` : String(number);
}
