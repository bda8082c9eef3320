const ALPHA = 0.05;

/**
 * Returns for each of several tests whether it is significant. The probability of any false positive is at most 5 % (Holm 1979).
 * @param pValues the p-value of each test; 1 for a test that could not be made
 * @param testCount how many tests were made. The default assumes that no test that was made has a p-value of 1
 */
export function holm(pValues: readonly number[], testCount = pValues.filter((p) => p < 1).length): boolean[] {
  const sorted = pValues.filter((p) => p < 1).sort((a, b) => a - b);
  const firstInsignificant = sorted.find((p, rank) => p > ALPHA / (testCount - rank)) ?? 1;
  return pValues.map((p) => p < firstInsignificant);
}
