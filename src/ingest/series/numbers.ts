// Arithmetic on the columns of a time series. NaN is a missing value.

/** The fraction of the items that pass a test. NaN without items. */
export function fractionOf<T>(items: readonly T[], passes: (item: T) => boolean): number {
  return items.reduce((count, item) => count + Number(passes(item)), 0) / items.length;
}

/** Of two middle values, the lower. */
export const medianOf = (values: ArrayLike<number>): number =>
  at(Float64Array.from(values).sort(), (values.length - 1) >> 1);

export const at = (values: ArrayLike<number>, index: number): number => values[index] ?? Number.NaN;

export function differencesOf(values: ArrayLike<number>): number[] {
  const differences = new Array<number>(Math.max(0, values.length - 1));
  for (let i = 1; i < values.length; i++) differences[i - 1] = at(values, i) - at(values, i - 1);
  return differences;
}

export const usualStep = (steps: readonly number[]): number => medianOf(steps.filter((step) => step > 0));

/** The fraction of the steps that are about the usual one. */
export function evenness(steps: readonly number[]): number {
  const usual = usualStep(steps);
  return fractionOf(steps, (step) => Math.abs(step - usual) < 0.45 * usual);
}
