/**
 * Returns for each of several tests whether it is significant. The probability of any false positive is at most `level` (Holm 1979).
 * @param pValues the p-value of each test; null for a test that could not be made
 */
export function holm(pValues: readonly (number | null)[], level = 0.05): boolean[] {
  const sorted = pValues.filter((p) => p !== null).sort((a, b) => a - b);
  const firstInsignificant = sorted.find((p, rank) => p > level / (sorted.length - rank)) ?? 1;
  return pValues.map((p) => p !== null && p < firstInsignificant);
}
