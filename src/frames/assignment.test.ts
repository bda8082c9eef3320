import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

const { DataFrame } = danfojs();
const waits = () => new DataFrame({ ms: [2, null, 1] });

test('a Series, an array or a single value becomes a column, also under the name of a method', () => {
  const frame = waits().sortValues('ms');
  frame['z'] = waits()['ms'].mul(2);
  Object.assign(frame, { count: [7, 8, 9], node: 'leader', ms: 0 });
  assert.equal(frame.toCSV(), 'ms,z,count,node\n0,2,7,leader\n0,4,8,leader\n0,,9,leader\n');
});

test('what cannot become a column is refused', () => {
  const refusals: [object, RegExp][] = [
    [{ ms: [1] }, /expected 3 values/],
    [{ ms: undefined }, /cannot be set to undefined/],
    [{ ms: waits() }, /cannot be set to a frame/],
    [{ size: [1, 2, 3] }, /addColumn\('size'/],
    [{ columns: ['s'] }, /rename/],
  ];
  for (const [values, message] of refusals) assert.throws(() => Object.assign(waits(), values), message);
  assert.throws(() => Object.assign(waits()['ms'], { 0: 5 }), /cannot be set/);
});

test('changes in place on a column reach its frame, and no copy', () => {
  const frame = waits();
  const [copy, column] = [frame.copy(), frame['ms']];
  column.fillNa(0, { inplace: true });
  column.replace(2, 5, { inplace: true });
  frame.column('ms').add(1, { inplace: true });
  assert.deepEqual(frame['ms'].values, [5, 0, 1]);
  assert.deepEqual(copy['ms'].values, [2, Number.NaN, 1]);
});

test('a column that was taken earlier does not undo a later change of its frame', () => {
  const frame = waits();
  const column = frame['ms'];
  frame['ms'] = 7;
  column.fillNa(0, { inplace: true });
  assert.deepEqual(frame['ms'].values, [7, 7, 7]);
});

test('under a new name, what cannot become a column is a property', () => {
  const frame = Object.assign(waits(), { tags: ['crash'], baseline: waits(), remark: undefined });
  assert.deepEqual([frame.columns, frame.tags, frame.baseline.shape], [['ms'], ['crash'], [3, 1]]);
});
