import assert from 'node:assert/strict';
import { test } from 'vitest';
import { span } from './show.js';

test('a range of equal values is one value', () => {
  assert.equal(span([3, 1, 2], 's'), '1 to 3 s');
  assert.equal(span([3.97], 's'), '3.97 s');
  assert.equal(span([3.9701, 3.9702], 's'), '3.97 s');
});
