import assert from 'node:assert/strict';
import { test } from 'vitest';
import { typeOfValues } from './run-values.js';

test.for([
  [['10', '-2', '0'], 'BIGINT'],
  [['0.50', '2', '1e-3'], 'DOUBLE'],
  [['True', 'False'], 'BOOLEAN'],
  [['True', 'true'], 'VARCHAR'],
  [['1', '1.0'], 'VARCHAR'],
  [['0x10', '16'], 'VARCHAR'],
  [['1e999'], 'VARCHAR'],
] as const)('the values %s are %s', ([values, type]) => {
  assert.equal(typeOfValues(values), type);
});
