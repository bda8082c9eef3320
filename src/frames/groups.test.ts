import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

test('groups stay apart if their keys begin or end with a hyphen', () => {
  const frame = new (danfojs().DataFrame)({ first: ['a-', 'a'], second: ['b', '-b'], ms: [1, 2] });
  const groups = frame.groupby(['first', 'second']);
  assert.equal(groups.ngroups, 2);
  assert.deepEqual(groups.getGroup(['a', '-b']).column('ms').values, [2]);
});

const { DataFrame } = danfojs();
const waits = () =>
  new DataFrame({ node: ['b', 'a', null, 'b'], wait_s: [null, 2, 3, 4] }, { index: [7, 5, 6, 4] });

test('results for each row keep its label, so they can be added to the frame', () => {
  const sums = waits().groupby(['node']).cumSum();
  assert.deepEqual(sums.index, [7, 5, 6, 4]);
  assert.deepEqual(sums.column('wait_s_cumsum').values, [Number.NaN, 2, Number.NaN, 4]);
  const doubled = waits()
    .groupby(['node'])
    .apply((group) => group.column('wait_s').mul(2));
  assert.deepEqual(doubled.index, [7, 4, 5]);
  assert.deepEqual(doubled.column('applyOps').values, [Number.NaN, 8, 4]);
});

test('size, first and apply name their columns as danfojs does', () => {
  const groups = waits().groupby(['node']);
  assert.deepEqual(groups.size().toJSON(), [
    { node_Group: 'b', applyOps: 2 },
    { node_Group: 'a', applyOps: 1 },
  ]);
  assert.deepEqual(groups.first().columns, ['node_Group', 'node', 'wait_s']);
  assert.deepEqual(groups.apply((group) => group.count({ axis: 0 })).toJSON(), [
    { node_Group: 'b', node: 2, wait_s: 1 },
    { node_Group: 'a', node: 1, wait_s: 1 },
  ]);
});

test('options and statistics that groups do not have are refused', () => {
  const frame = waits();
  const refusals: [() => unknown, RegExp][] = [
    [() => Reflect.apply(frame.groupby, frame, [['node'], { dropna: false }]), /only a list of columns/],
    [() => frame.groupby([]), /groupby needs the name of a column/],
    [() => frame['rolling'](2).std({ ddof: 0 }), /std of groups has no options/],
    [() => frame['rolling'](2).quantile(99), /from 0 to 1/],
    [() => frame['rolling'](2).size(), /only have statistics/],
    [() => frame.groupby(['node']).agg({ wait_s: 'constructor' }), /unknown group operation/],
    [() => frame['pivot']({ index: 'node', columns: 'node' }), /"values" needs the name of a column/],
    [() => frame['pivot']({ aggfunc: 'sum' }), /unknown option of pivot: aggfunc/],
  ];
  for (const [call, message] of refusals) assert.throws(call, { name: 'UserError', message });
});
