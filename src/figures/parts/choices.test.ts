import assert from 'node:assert/strict';
import { test } from 'vitest';
import { isAmong } from './choices.js';

test('a label is found by the spelling that it had in 0.5.0', () => {
  assert.equal(isAmong('Reads a second', ['Reads/s']), true);
  assert.equal(isAmong('Writes a second', ['Reads/s']), false);
});

test.each([
  ['Process stall at disk writes, control', 'Process stall at disk writes, injector only'],
  ['No fault, stored keys', 'No fault, preloaded keys'],
])('options still accept the released label “%s”', (released, current) => {
  assert.ok(isAmong(released, [current]));
});
