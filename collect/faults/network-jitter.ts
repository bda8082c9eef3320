import { delayFault } from './parts/packet-delay.js';

/** The standard deviation of a uniform distribution, as a share of its range. */
const DEVIATION_PER_RANGE = 1 / Math.sqrt(12);

/** Delays each packet by a random time between 0 and the severity, so that some packets overtake others. */
export default delayFault({
  scope: 'all-links',
  delayRange: (ms) => ({ minMs: 0, spreadMs: ms }),
  metric: 'round_trip_deviation',
  pingCount: 20,
  summarize: standardDeviation,
  expectedIncreaseMs: (ms) => ms * DEVIATION_PER_RANGE,
  // 60 % of the expected increase confirms the fault, because the standard deviation of only 20 pings varies a lot
  minShare: 0.6,
});

function standardDeviation(values: readonly number[]): number | null {
  if (values.length < 2) return null;
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (values.length - 1));
}
