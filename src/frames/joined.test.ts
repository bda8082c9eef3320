import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

const { DataFrame, concat } = danfojs();
const trials = (...trial: unknown[]) => new DataFrame({ trial });

test('keys of different types are refused, unless one frame has no keys', () => {
  assert.throws(
    () => trials(1, 2)['merge'](trials('1'), { on: 'trial' }),
    /trial is a number in the left.*asType/,
  );
  assert.deepEqual(trials('a')['merge'](trials(null), { on: 'trial', how: 'outer' }).values, [['a'], [null]]);
});

test('a join that is unknown or too large is refused', () => {
  assert.throws(
    () => trials(1)['merge'](trials(1), { on: 'trial', how: 'cross' }),
    /unknown kind of join: cross/,
  );
  assert.throws(() => trials(1)['merge'](trials(1), { leftOn: 'trial' }), /unknown option of merge/);
  assert.throws(() => trials(1)['merge'](trials(1)), /"on" needs the name of a column/);
  const same = trials(...new Array(10_000).fill(1));
  assert.throws(() => same['merge'](same, { on: 'trial' }), /give 100000000 rows/);
});

test('stacked rows keep their labels, unless these would repeat', () => {
  const frame = trials(5, 6, 7);
  assert.deepEqual(concat({ dfList: [frame.tail(1), frame.head(1)], axis: 0 }).index, [2, 0]);
  assert.deepEqual(concat({ dfList: [frame.tail(1), frame], axis: 0 }).index, [0, 1, 2, 3]);
  assert.throws(() => concat({ dfList: [frame], axis: 'columns' as never }), /axis must be 0 or 1/);
});
