import type { Estimate } from './interval.js';

/** A point of a curve: the mean over trials at a severity. */
export interface CurvePoint extends Pick<Estimate, 'value' | 'low' | 'high'> {
  severity: number;
}

/**
 * Finds the severity at which a curve reaches a threshold. The 95 % interval (`low` to `high`) covers the severities at which the curve's
 * own interval contains the threshold. Both ends are null if a severity has fewer than two trials.
 * @param points from the mildest to the hardest severity
 */
export function crossingOf(points: readonly CurvePoint[], threshold: number) {
  const value = interpolate(points, 'value', threshold);
  if (points.some(({ low }) => low === null)) return { value, low: null, high: null };
  // the upper edge of the curve reaches the threshold first, so it gives the mild end of the interval
  const low = interpolate(points, 'high', threshold);
  return { value, low, high: interpolate(points, 'low', threshold) };
}

/**
 * Interpolates between the measured severities on a logarithmic scale. `mildest`: the curve already reaches the threshold at the mildest
 * severity that was measured. `beyond`: no measured severity is hard enough.
 */
function interpolate(points: readonly CurvePoint[], line: 'value' | 'low' | 'high', threshold: number) {
  const index = points.findIndex((point) => point[line]! >= threshold);
  if (index < 0) return 'beyond';
  if (index === 0) return 'mildest';
  const [before, after] = [points[index - 1]!, points[index]!];
  const fraction = (threshold - before[line]!) / (after[line]! - before[line]!);
  return before.severity * (after.severity / before.severity) ** fraction;
}
