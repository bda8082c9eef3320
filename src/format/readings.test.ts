import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Impact } from '../results/derived/impacts.js';
import { meanCell, meanReading } from './readings.js';

function cellOf(...failovers: (number | null)[]): string {
  const values = failovers.flatMap((s) => s ?? []);
  const value = values.reduce((a, b) => a + b) / values.length;
  const one = {
    trials: failovers.map(() => ({})),
    runs: failovers.map((failover_s) => ({ failover_s })),
    estimates: {
      failover_s: { value, min: Math.min(...values), max: Math.max(...values), trials: values.length },
    },
  };
  return meanCell(meanReading(one as Impact, 'failover_s')!);
}

test('a range is left out if its ends look alike, and trials without a value are counted', () => {
  assert.equal(cellOf(4.88, 4.92), '4.9 s');
  assert.equal(cellOf(3, null, 5), '4.0 s (3.0 to 5.0), in 2 of 3 trials');
});
