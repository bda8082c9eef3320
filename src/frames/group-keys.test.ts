// Reads take 1 ms and writes 10 ms. Under the fault they take 2 and 30 ms, and the writes come first.
import assert from 'node:assert/strict';
import type { DataFrame as Frame, Series } from 'danfojs-node';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

const { DataFrame, concat } = danfojs();
const baseline = new DataFrame({ kind: ['read', 'write'], node: ['a', 'a'], at_s: [0, 1], ms: [1, 10] });
const fault = new DataFrame({ kind: ['write', 'read'], node: ['a', 'a'], at_s: [2, 1], ms: [30, 2] });
const means = (frame: Frame, by = ['kind']): Frame => frame.groupby(by).agg({ ms: 'mean' });
const ms = (frame: Frame): Series => frame.column('ms_mean');

const WAYS: Record<string, (frame: Frame) => Series> = {
  column: (f) => ms(means(f)),
  first: (f) => f.groupby(['kind']).first()['ms'],
  'apply of groups': (f) => f.groupby(['kind']).apply((group) => group['ms'].max())['applyOps'],
  sortValues: (f) => ms(means(f).sortValues('kind', { ascending: false })),
  head: (f) => ms(means(f).head(2)),
  query: (f) => ms(means(f).query(ms(means(f)).gt(0))),
  dropNa: (f) => ms(means(f)).dropNa(),
  map: (f) => ms(means(f)).map(Number).apply(Number),
  rename: (f) => means(f).rename({ ms_mean: 'x' })['x'],
  replace: (f) => ms(means(f).replace(-1, 0)).replace(-1, 0),
  applyMap: (f) => ms(means(f).applyMap((value: unknown) => value)),
  addColumn: (f) => ms(means(f).addColumn('n', [1, 2])),
  'sum of rows': (f) =>
    means(f)
      .loc({ columns: ['ms_mean'] })
      .sum({ axis: 1 }),
  append: (f) =>
    ms(means(f).append(['all', 0], [9]))
      .append([0], [10])
      .head(2),
  merge: (f) => ms(means(f)['merge'](means(f), { on: 'kind' })),
  concat: (f) => ms(concat({ dfList: [means(f).head(1), means(f).tail(1)], axis: 0 }) as Frame),
};

for (const [name, way] of Object.entries(WAYS))
  test(`a ratio pairs the groups by their keys after ${name}`, () => {
    assert.deepEqual(way(fault).div(way(baseline)).values, [3, 2]);
  });

test('comparisons, masks, new columns and whole frames pair the groups by their keys', () => {
  const [slow, fast] = [means(fault), means(baseline)];
  assert.deepEqual(ms(slow).gt(ms(fast)).values, [true, true]);
  assert.deepEqual(slow.query(ms(fast).gt(5)).values, [['write', 30]]);
  assert.deepEqual(slow.addColumn('before', ms(fast))['before'].values, [10, 1]);
  const numbers = (frame: Frame) => frame.drop({ columns: ['kind'] });
  assert.deepEqual(numbers(slow).sub(numbers(fast)).values, [[20], [1]]);
  assert.deepEqual(concat({ dfList: [slow, ms(fast.head(1))], axis: 1 }).values, [
    ['write', 30, Number.NaN],
    ['read', 2, 1],
  ]);
});

test('keys are matched by their names, and fewer keys stand for all of their groups', () => {
  const slow = ms(means(fault, ['kind', 'node']));
  assert.deepEqual(slow.div(ms(means(baseline, ['node', 'kind']))).values, [3, 2]);
  assert.deepEqual(slow.sub(ms(means(baseline, ['node']))).values, [24.5, -3.5]);
  assert.throws(() => ms(means(baseline)).div(slow), /grouped by kind, node/);
});

test('results with other groups are refused', () => {
  assert.throws(() => ms(means(fault).head(1)).div(ms(means(baseline))), /more groups/);
  const spans = (frame: Frame) => ms(frame['resample'](1, { on: 'at_s' }).agg({ ms: 'mean' }));
  assert.throws(() => spans(fault).div(spans(baseline)), /lacks the group at_s = 2/);
  const pivoted = (frame: Frame) => frame['pivot']({ index: 'at_s', columns: 'node', values: 'ms' });
  assert.throws(() => pivoted(fault).div(pivoted(baseline)), /lacks the group at_s = 2/);
});

test('an array goes by position', () => {
  assert.deepEqual(ms(means(fault)).div(ms(means(baseline)).values as number[]).values, [30, 0.2]);
});

test('the groups of one system are not paired with those of another', () => {
  const other = new DataFrame({ kind: ['read', 'write'], node: ['b', 'b'], ms: [2, 20] });
  const both = ['node', 'kind'];
  for (const keys of [['node'], both])
    assert.throws(
      () => ms(means(other, keys)).div(ms(means(baseline, keys))),
      /lacks the group node = b.*\n.*merge.*values/,
    );
  assert.throws(() => ms(means(other)).div(ms(means(baseline, both))), /grouped by node, kind/);
  const dfList = [ms(means(other)), ms(means(baseline, both))];
  assert.throws(() => concat({ dfList, axis: 1 }), /other keys/);
});
