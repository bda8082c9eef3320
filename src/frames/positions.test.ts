import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

test('a repeated label selects its first row, alone and together with other labels', () => {
  const frame = new (danfojs().DataFrame)({ ms: [5, 7] }, { index: ['a', 'b'] });
  const draws = frame.iloc({ rows: [0, 0, 1] }).addColumn('draw', [1, 2, 3]);
  assert.deepEqual(draws.loc({ rows: ['a'] }).column('draw').values, [1]);
  assert.deepEqual(draws.loc({ rows: ['a', 'b'] }).column('draw').values, [1, 3]);
});

test('the mask of a frame without rows does not fit a frame with rows', () => {
  const frame = new (danfojs().DataFrame)({ ms: [1, 2] });
  const none = frame.query(frame.column('ms').gt(9));
  assert.throws(() => frame.loc({ rows: none.column('ms').gt(0) }), /lacks the label 0/);
});
