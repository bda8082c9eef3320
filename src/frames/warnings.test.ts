// Calls that programs of 0.2.0 make, and whose results differ from those of pandas.
import assert from 'node:assert/strict';
import { beforeEach, test, vi } from 'vitest';
import { danfojs } from './danfo.js';
import { warnedOf } from './warnings.js';

const { DataFrame, Series } = danfojs();
const timeline = () => new DataFrame({ time_s: [0, 1, 2, 5], ms: [10, 20, 30, 40] });
const waits = () =>
  new DataFrame({ node: ['leader', 'follower', 'leader', 'follower'], wait_s: [8, 2, 9, 3] });
const waitsOf = (node: string) => waits().query(waits()['node'].eq(node));

let warnings: string[];
beforeEach(() => {
  warnings = [];
  warnedOf.clear();
  vi.spyOn(console, 'warn').mockImplementation((text: string) => warnings.push(text));
});

function assertOneWarning(...facts: string[]): void {
  assert.equal(warnings.length, 1);
  for (const fact of facts) assert.ok(warnings[0]!.includes(fact), warnings[0]);
}

test('a number is a span of the column that a window is on', () => {
  const means = (width: number) =>
    timeline()['rolling'](width, { on: 'time_s' }).mean().column('ms_mean').values;
  assert.deepEqual(means(2), [10, 15, 25, 40]);
  assert.deepEqual(means(3.5), [10, 15, 20, 35]);
  assertOneWarning('pandas', 'time_s', 'rows');
  assert.throws(() => means(0), /width 0.*above 0/s);
});

test('the cumulative statistics of a frame go along each row', () => {
  const frame = new DataFrame([
    [2, 5, 3],
    [4, 1, 6],
  ]);
  const rows = (name: 'cumSum' | 'cumProd' | 'cumMin' | 'cumMax') => frame[name]().values.join(' ');
  assert.equal(rows('cumSum'), '2,7,10 4,5,11');
  assert.equal(rows('cumProd'), '2,10,30 4,4,24');
  assert.equal(rows('cumMin'), '2,2,2 4,1,1');
  assert.equal(rows('cumMax'), '2,5,5 4,4,6');
  assertOneWarning('cumSum', 'pandas', '{ axis: 0 }');
});

test('a statistic of a frame without an axis is one of each row', () => {
  assert.deepEqual(timeline().mean().values, [5, 10.5, 16, 22.5]);
  assertOneWarning('mean', 'pandas', '{ axis: 0 }');
  for (const name of 'count sum median min max std var mode nUnique apply'.split(' ')) {
    warnings = [];
    warnedOf.clear();
    assert.equal(timeline()[name](...(name === 'apply' ? [() => 1] : [])).size, 4);
    assertOneWarning(name, 'each row');
  }
});

test('results of groups go by position after resetIndex, if the groups are the same', () => {
  const sums = (frame: ReturnType<typeof waits>) => frame.groupby(['node']).sum()['wait_s_sum'].resetIndex();
  assert.deepEqual(sums(waits()).sub(sums(waits())).values, [0, 0]);
  assert.deepEqual(warnings, []);
  assert.throws(() => sums(waits()).sub(sums(waits().sortValues('wait_s'))), /resetIndex.*different groups/);
});

test('a column that loses or reorders rows in place leaves its frame as it was', () => {
  const frame = waits();
  const column = frame['wait_s'];
  column.sortValues({ inplace: true });
  assert.deepEqual(
    [column.values, frame['wait_s'].values],
    [
      [2, 3, 8, 9],
      [8, 2, 9, 3],
    ],
  );
  assertOneWarning('sortValues', 'not the frame');
});

test('a function that subtracts from Unix times in ns rounds them', () => {
  const sent = new Series([1800000000000000001n, 1800000001000000001n]);
  sent.map((ns: number) => ns / 1e6);
  assert.deepEqual(warnings, []);
  assert.deepEqual(sent.map((ns: number) => ns - 18e17).values, [0, 1e9]);
  assertOneWarning('digits', '.sub(');
});

test('a Series with other labels is refused, and its values go by position', () => {
  const [leader, follower] = [waitsOf('leader'), waitsOf('follower')];
  for (const call of [
    () => leader.addColumn('n', new Series([6, 7])),
    () => leader.query(new Series([false, true])),
    () => leader.resetIndex().addColumn('n', leader['wait_s']),
    () => leader['wait_s'].div(follower['wait_s']),
    () => waits().tail(3)['wait_s'].sub(waits().head(3)['wait_s']),
  ])
    assert.throws(call, /lacks the label.*\n.*\.values/);
  assert.deepEqual(leader['wait_s'].div(follower['wait_s'].values).values, [4, 3]);
});

test('selections that share only some of their rows are refused', () => {
  assert.throws(() => waitsOf('leader').query(waits().tail(2)['wait_s'].gt(5)), /lacks the label 0/);
});

test('calls that leave no doubt give no warning', () => {
  timeline()['rolling']('2s', { on: 'time_s' }).mean();
  timeline()['rolling'](2).mean();
  timeline().cumSum({ axis: 1 });
  timeline().mean({ axis: 1 });
  timeline()['ms'].fillNa(0, { inplace: true });
  waitsOf('leader').addColumn('again', waits()['wait_s']);
  assert.deepEqual(
    waits()
      .sortValues('wait_s')
      .addColumn('n', new Series([0, 1, 2, 3]))['n'].values,
    [1, 3, 0, 2],
  );
  assert.deepEqual(warnings, []);
});
