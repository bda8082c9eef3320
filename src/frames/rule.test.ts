// Examples of the rule in docs/reference/frames.md. test/pandas/ compares many more calls with pandas itself.
import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

const { DataFrame, LabelEncoder, Series, dateRange } = danfojs();
const NONE = Number.NaN;
const waits = () => new DataFrame({ node: ['leader', 'leader', 'follower'], wait_s: [9, 7, 0.1] });

test('a mask is matched by label, also after sorting and filtering', () => {
  const isLeader = waits()['node'].eq('leader');
  const sorted = waits().sortValues('wait_s');
  for (const rows of [
    sorted.query(isLeader),
    sorted.loc({ rows: isLeader }),
    sorted.iloc({ rows: isLeader }),
  ])
    assert.deepEqual(rows['wait_s'].values, [7, 9]);
  assert.deepEqual(sorted['wait_s'].loc(isLeader).values, [7, 9]);
  assert.deepEqual(sorted.head(2).query(isLeader).index, [1]);
  assert.throws(() => sorted.query(isLeader.head(2)), /lacks the label 2\n.*\.values/);
  assert.throws(() => sorted.query([true]), /expected 3 values, received 1/);
  assert.throws(() => sorted.query(new Series([0, 1, 1])), /expected a boolean for each row/);
});

test('columns are added, combined and filled by label', () => {
  const [own, sorted] = [waits()['wait_s'], waits().sortValues('wait_s')];
  assert.deepEqual(sorted.addColumn('again', own)['again'].values, [0.1, 7, 9]);
  assert.deepEqual(sorted['wait_s'].sub(own).values, [0, 0, 0]);
  assert.deepEqual(sorted['wait_s'].gt(8).and(own.gt(1)).values, [true, false, false]);
  assert.deepEqual(new Series([NONE, 1, NONE]).fillNa(sorted['wait_s']).values, [9, 1, 0.1]);
  assert.deepEqual(waits()['node'].str.concat(sorted['node']).iat(0), 'leaderleader');
  assert.throws(() => own.head(2).add(own), /has more rows/);
  const swapped = new DataFrame({ wait_s: [1], node: ['spare'] });
  assert.deepEqual(waits().append(swapped, 3).values.at(-1), ['spare', 1]);
});

test('what is computed from a column keeps its labels', () => {
  const days = new Series(['2026-05-02', '2026-05-01']).sortValues();
  for (const result of [days.dt.dayOfMonth(), days.getDummies(), new LabelEncoder().fitTransform(days)])
    assert.deepEqual(result.index, [1, 0]);
});

test('a missing value is not less, greater or equal', () => {
  const latency = new DataFrame({ latency_ns: [50_000n, null, 2_000_000n] })['latency_ns'];
  assert.deepEqual(latency.lt(100_000).values, [true, false, false]);
  assert.deepEqual(latency.ne(50_000).values, [false, true, true]);
  assert.deepEqual(latency.eq(50_000n).values, [true, false, false]);
  const errors = new Series(['eof', null]);
  assert.deepEqual(errors.eq(errors).values, [true, false]);
  assert.deepEqual(new Series([true, null]).add(1).values, [2, NONE]);
  assert.throws(() => errors.lt(1), /cannot compare 'eof' with 1/);
});

test('instants in every form are compared with each other', () => {
  const forms = [
    ['2027-01-15T09:00:00+01:00', '2027-01-15 08:00:01'],
    ['2027-01-15T08:00:00.000Z', '2027-01-15T08:00:00.001Z'],
    [new Date(1_800_000_000_000), new Date(1_800_000_001_000)],
    [1_800_000_000_000_000, 1_800_000_001_000_000],
    [1_800_000_000_000_000_000n, 1_800_000_000_000_000_001n],
    dateRange({ start: '2027-01-15 08:00', period: 2, freq: 's' }),
  ];
  for (const form of forms) {
    const times = new Series([...form, null]);
    for (const time of ['2027-01-15T08:00:00Z', new Date(1_800_000_000_000)] as never[]) {
      assert.deepEqual(times.gt(time).values, [false, true, false], String(form));
      assert.deepEqual(times.eq(time).values, [true, false, false], String(form));
    }
    assert.equal(times.argMax(), 1);
    const { dt } = times;
    const parts = [dt.month(), dt.dayOfWeek(), dt.hours(), dt.date()].map((part) => part.iat(0));
    assert.deepEqual(parts, [1, 4, 8, '2027-01-15']);
  }
  assert.throws(() => new Series([12.5]).gt('2027-01-15' as never), /expected an instant, received 12.5/);
  assert.throws(() => new Series(['run 1']).dt, /expected an instant/);
});

test('counters have differences, and Unix times in ns stay exact', () => {
  const samples = new DataFrame({ time_ns: [1800000000000000001n, 1800000000000000004n], ok: [4, 6] });
  assert.deepEqual(samples.diff(1).values, [
    [NONE, NONE],
    [3, 2],
  ]);
  assert.deepEqual(samples['shift'](-1).values[0], ['1800000000000000004', 6]);
  assert.deepEqual(samples['ok'].pctChange().values, [NONE, 0.5]);
  assert.deepEqual(samples['time_ns'].sub(samples['time_ns'].min()).values, [0, 3]);
  assert.deepEqual(samples['time_ns'].add(1).iat(0), '1800000000000000002');
  assert.throws(() => samples.diff(1, { axis: 0 }), /opposite in danfojs and in pandas/);
});

test('whole frames are computed with numbers, columns, rows and frames', () => {
  const frame = new DataFrame({ a: [1, 3], b: [10, 30] });
  assert.deepEqual(frame.div(frame.sum({ axis: 0 })).values[0], [0.25, 0.25]);
  assert.deepEqual(frame.div(frame['a'], { axis: 0 }).values[1], [1, 10]);
  assert.deepEqual(frame.sub(frame.loc({ columns: ['b', 'a'] })).values[1], [0, 0]);
  assert.deepEqual(frame.gt(5).values[0], [false, true]);
  assert.throws(() => waits().mul(2), /mul of node: expected numbers/);
});

test('halves, remainders, positions and replacements are those of pandas', () => {
  assert.deepEqual(new Series([0.5, 1.5, 2.5, -3.5]).round(0).values, [0, 2, 2, -4]);
  assert.deepEqual(new Series([-1, 7]).mod(3).values, [2, 1]);
  assert.deepEqual(new Series([3, 1], { index: ['a', 'b'] }).argSort().values, [1, 0]);
  assert.deepEqual(new Series(['a-b-c']).str.replace('-', '$&').values, ['a$&b$&c']);
  assert.deepEqual(new Series([new Date(0), new Date(0)]).unique().size, 1);
  assert.deepEqual(new DataFrame({ a: [1, null] }).nUnique(0).values, [1]);
  assert.deepEqual(waits().applyMap(String).dtypes, ['string', 'string']);
  assert.deepEqual(new DataFrame([{ a: 1, b: 2 }], { columns: ['b', 'a'] }).values, [[2, 1]]);
});

test('unknown options and values are refused', () => {
  const refusals: [() => unknown, RegExp][] = [
    [() => waits().sortValues('wait_s', { acending: false } as never), /did you mean ascending/],
    [() => waits().sortValues('wait_s', false as never), /expected options in the form/],
    [() => waits().dropNa({ axis: 'columns' as never }), /axis must be 0 or 1/],
    [() => waits()['wait_s'].std({ ddof: 0 }), /std has no argument/],
    [() => waits()['wait_s'].quantile(99), /from 0 to 1/],
    [() => waits()['node'].dropDuplicates({ keep: false }), /keep must be 'first' or 'last'/],
    [() => waits()['node'].asType('float32'), /'leader' is not a number/],
    [() => waits()['node'].replace({ leader: 1 }, 0), /expected one number, text or boolean/],
    [() => waits()['node'].at(7), /there is no row|unknown label/],
    [() => waits().fillNa({ wait_s: 0 } as never), /columns: /],
    [() => waits().rename({ columns: { node: 'role' } } as never), /old_name/],
    [() => new DataFrame([[1]], { colums: ['a'] } as never), /did you mean columns/],
    [() => new DataFrame({ node: waits()['node'] }), /pass its .values/],
    [() => new DataFrame([[1], [2, 3]]), /expected 1 values in row 1/],
  ];
  for (const [call, message] of refusals) assert.throws(call, message);
});

test('inplace changes the table itself, and no copy of it', () => {
  const frame = waits();
  const copy = frame.copy();
  frame.append(['spare', 1], [3], { inplace: true });
  frame.transpose({ inplace: true });
  assert.deepEqual(
    [frame.shape, copy.shape],
    [
      [2, 4],
      [3, 2],
    ],
  );
  const nodes = copy['node'];
  nodes.str.toUpperCase({ inplace: true });
  assert.deepEqual([nodes.iat(0), copy.at(0, 'node')], ['LEADER', 'leader']);
});

test('a loop that sorts the values of a column gets them unsorted each time', () => {
  const series = new Series([3, 1, 2]);
  for (let i = 0; i < 20; i++) {
    const { values } = series;
    assert.equal(values[0], 3);
    values.sort();
  }
});
