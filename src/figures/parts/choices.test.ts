import assert from 'node:assert/strict';
import { test } from 'vitest';
import { isAmong } from './choices.js';

test('a name is found regardless of its case and separators', () => {
  assert.equal(isAmong('cpu-contention:2', ['CPU contention, 2']), true);
});

test('a control is not the level at which only the injector runs', () => {
  assert.equal(isAmong('Network delay, control', ['Network delay, injector only']), false);
});
