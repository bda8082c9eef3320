import assert from 'node:assert/strict';
import { test } from 'vitest';
import { tableBundle } from './table.js';

test.for([
  { values: [15131.05, 15092.4], texts: ['15131.05', '15092.40'] },
  { values: [10.512, 2], texts: ['10.512', '2.000'] },
  { values: [15131.056789, 15092.412345], texts: ['15131.1', '15092.4'] },
  { values: [1.0234567, 0.2412345], texts: ['1.023', '0.241'] },
  { values: [120.123456, 0.5123456], texts: ['120.123', '0.512'] },
  { values: [1 / 3, -0.0004], texts: ['0.333333', '-0.000400'] },
  { values: [0.99996, 0.5], texts: ['0.99996', '0.50000'] },
  { values: [1234.5678, 1234.5912], texts: ['1234.57', '1234.59'] },
  { values: [0.0000014, 0.0000026], texts: ['1.400e-6', '2.600e-6'] },
  { values: [2022, 1234567], texts: ['2022', '1234567'] },
  { values: [0.5, 1e-9], texts: ['5.000e-1', '1.000e-9'] },
  { values: [1234567.891234, 0], texts: ['1234567.9', '0.0'] },
])('a column of $values shows $texts', ({ values, texts }) => {
  const bundle = tableBundle(values.map((a) => ({ a })));
  assert.deepEqual(String(bundle['text/html']).match(/(?<=>)[^<>\n]+(?=<\/td)/g), texts);
  assert.deepEqual(String(bundle['text/plain']).trim().split(/\s+/), ['a', ...texts]);
});
