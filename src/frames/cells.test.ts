import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

test('a frame keeps its columns if all its rows are dropped in place', () => {
  const frame = new (danfojs().DataFrame)({ node: ['a', 'b'], ms: [5, 7] });
  frame.drop({ index: [0, 1], inplace: true });
  assert.deepEqual(frame.columns, ['node', 'ms']);
  assert.deepEqual(frame.shape, [0, 2]);
});

test('a column can be dropped in place from a frame without rows', () => {
  const frame = new (danfojs().DataFrame)([], { columns: ['node', 'ms'] });
  frame.drop({ columns: ['node'], inplace: true });
  assert.deepEqual(frame.columns, ['ms']);
});
