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
  const crossingFor = (end: 'value' | 'low' | 'high') => {
    const curve = points.flatMap(({ severity, [end]: value }) => (value === null ? [] : { severity, value }));
    return curve.length < points.length ? null : interpolateCrossing(curve, threshold);
  };
  return { value: crossingFor('value')!, low: crossingFor('high'), high: crossingFor('low') };
}

/**
 * Interpolates between the measured severities on a logarithmic scale. `mildest`: the curve already reaches the threshold at the mildest
 * severity that was measured. `beyond`: no measured severity is hard enough.
 */
function interpolateCrossing(
  points: readonly { severity: number; value: number }[],
  threshold: number,
): number | 'mildest' | 'beyond' {
  const index = points.findIndex(({ value }) => value >= threshold);
  if (index < 0) return 'beyond';
  if (index === 0) return 'mildest';
  const [before, after] = [points[index - 1]!, points[index]!];
  const fraction = (threshold - before.value) / (after.value - before.value);
  return before.severity * (after.severity / before.severity) ** fraction;
}
