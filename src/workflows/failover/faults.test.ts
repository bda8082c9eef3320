import assert from 'node:assert/strict';
import { test } from 'vitest';
import { chosenLosses } from './faults.js';

test('--faults takes the labels of faults, and not the names of their scenarios', () => {
  assert.deepEqual(chosenLosses(['power-cut', 'freeze', 'crash']), ['killed', 'frozen', 'power-cut']);
  assert.throws(() => chosenLosses(['host-gone']), /host-gone.*host-failure/s);
});
