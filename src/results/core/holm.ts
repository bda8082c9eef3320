/**
 * Corrects p-values for the number of tests (Holm 1979).
 * @param pValues the p-value of each test; null for a test that could not be made
 */
export function holmPValues(pValues: readonly (number | null)[]): (number | null)[] {
  const sorted = pValues.filter((p) => p !== null).sort((a, b) => a - b);
  const corrected = new Map<number | null, number>();
  let highest = 0;
  for (const [rank, p] of sorted.entries()) {
    highest = Math.max(highest, Math.min(1, p * (sorted.length - rank)));
    corrected.set(p, highest);
  }
  return pValues.map((p) => corrected.get(p) ?? null);
}

/** Returns for each of several tests whether it is significant. The probability of any false positive is at most `level`. */
export function holm(pValues: readonly (number | null)[], level = 0.05): boolean[] {
  return holmPValues(pValues).map((p) => p !== null && p <= level);
}
