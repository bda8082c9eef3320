import assert from 'node:assert/strict';
import { test } from 'vitest';
import { tableBundle } from './table.js';

// The texts are those of `pandas.DataFrame({'a': values}).to_string()`.
test.for([
  { values: [15131.05, 15092.4], texts: ['15131.05', '15092.40'] },
  { values: [10.512, 2], texts: ['10.512', '2.000'] },
  { values: [1 / 3, -0.00004], texts: ['0.333333', '-0.000040'] },
  { values: [2022, 1234567], texts: ['2022', '1234567'] },
  { values: [0.5, 1e-9], texts: ['5.000000e-01', '1.000000e-09'] },
  { values: [1234567.891234, 1], texts: ['1.234568e+06', '1.000000e+00'] },
  { values: [1234567.5, 1], texts: ['1234567.5', '1.0'] },
])('a column of $values has the digits of pandas', ({ values, texts }) => {
  const bundle = tableBundle(values.map((a) => ({ a })));
  assert.deepEqual(String(bundle['text/html']).match(/(?<=>)[^<>\n]+(?=<\/td)/g), texts);
  assert.deepEqual(String(bundle['text/plain']).trim().split(/\s+/), ['a', ...texts]);
});
