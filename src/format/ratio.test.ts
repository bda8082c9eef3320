import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { formatRatio, formatRatioValue } from './ratio.js';

test.for([
  [0.0548, 0.0517, 0.0578, '%', '5.5% (5.2 to 5.8)'],
  [0.1043, 0.1011, 0.1075, '%', '10.4% (10.1 to 10.8)'],
  [0.281, 0.24, 0.33, '%', '28% (24 to 33)'],
  [1.024, 1.003, 1.044, '%', '102% (100 to 104)'],
  [11.2, 9.17, 13.2, '%', '11× (9 to 13)'],
  [9.72, 9.4, 10.04, '×', '9.7× (9.4 to 10.0)'],
  [1.14, 0.97, 1.31, '×', '1.14× (0.97 to 1.31)'],
  [0.5, 0.5, 0.5000000000000001, '%', '50% (50 to 50)'],
  [0.0012, null, null, '%', '0.12%'],
  [0, 0, 0, '%', '0% (0 to 0)'],
] as const)('%s, from %s to %s, in %s is %s', ([value, low, high, unit, text]) => {
  assert.equal(formatRatio({ value, low, high }, unit), text);
});

test('a printed interval contains its ratio, and a figure prints the same digits', async () => {
  const between = (min: number, max: number) => fc.double({ min, max, noNaN: true });
  const property = fc.property(between(0.001, 1000), between(0.001, 1), (value, error) => {
    const ratio = { value, low: value * (1 - error), high: value * (1 + error) };
    const text = formatRatio(ratio, '%');
    const [, unit, low, high] = /^[\d.]+(.) \(([\d.]+) to ([\d.]+)\)$/.exec(text.replaceAll(',', '')) ?? [];
    const exact = unit === '%' ? 100 * value : value;
    assert.ok(Number(low) < exact && exact < Number(high), text);
    assert.ok(text.startsWith(`${formatRatioValue(ratio, '%')} (`));
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});
