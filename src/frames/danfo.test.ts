import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from './danfo.js';

const { DataFrame, Series, concat, dateRange, merge } = danfojs();
const runs = () =>
  new DataFrame([
    { fault: 'pause', workers: 16, waited_s: 3 },
    { fault: 'crash', workers: 9 },
    { fault: 'pause', waited_s: 1 },
  ]);

test('objects become rows by the names of their values', () => {
  assert.deepEqual(runs().values, [
    ['pause', 16, 3],
    ['crash', 9, Number.NaN],
    ['pause', Number.NaN, 1],
  ]);
});

test('rows are chosen by their places, also after they were sorted', () => {
  const sorted = runs().sortValues('waited_s');
  assert.deepEqual(sorted.query(sorted.column('waited_s').gt(2)).values, [['pause', 16, 3]]);
  assert.deepEqual(sorted.column('workers').iloc([true, false, false]).values, [Number.NaN]);
});

test('a column may be replaced, and have the name of what a frame has itself', () => {
  const frame = runs();
  const changed = frame.addColumn('waited_s', frame.column('waited_s').mul(1000));
  assert.deepEqual(changed.column('waited_s').values, [3000, Number.NaN, 1000]);
  const counts = new DataFrame([[1, 2]], { columns: ['workers', '9'] });
  assert.deepEqual(counts.describe().loc({ rows: ['"max"'] }).values, [[1, 2]]);
  const named = new DataFrame({ index: [2, 1], values: ['a', 'b'] }).sortValues('index');
  assert.deepEqual(
    [named.index, named.column('values').values],
    [
      [1, 0],
      ['b', 'a'],
    ],
  );
});

test('groups stand in danfojs’s order: numbers from the least, texts as they come', () => {
  const keys = (by: string) => runs().groupby([by]).count().column(by).values;
  assert.deepEqual(keys('fault'), ['pause', 'crash']);
  assert.deepEqual(keys('workers'), [9, 16]);
});

test('a function is applied to each group, and one group is had by its keys', () => {
  const groups = runs().groupby(['fault']).col(['waited_s']);
  assert.deepEqual(groups.apply((group) => group.max({ axis: 0 })).values, [
    ['pause', 3],
    ['crash', Number.NaN],
  ]);
  assert.deepEqual(groups.getGroup(['pause']).column('waited_s').values, [3, 1]);
  assert.deepEqual(groups.cumSum().column('waited_s_cumsum').values, [3, Number.NaN, 4]);
});

test('frames are put together and stay as they are', () => {
  const [one, other] = [runs(), runs().loc({ columns: ['fault'] })];
  assert.deepEqual(concat({ dfList: [one, other], axis: 0 }).shape, [6, 3]);
  assert.deepEqual(concat({ dfList: [other, other], axis: 0 }).columns, ['fault']);
  assert.equal(one.column('fault').values.length, 3);
  assert.throws(() => merge({ left: one, right: other, on: ['fualt'], how: 'inner' }), /did you mean fault/);
});

test('what is changed is another frame, unless it is to change in its place', () => {
  const frame = runs();
  const before = structuredClone([frame.values, frame.getColumnData]);
  const changes = {
    fillNa: [0],
    asType: ['workers', 'string'],
    addColumn: ['waited_s', [1, 2, 3]],
    sortValues: ['waited_s'],
  };
  for (const [name, given] of Object.entries(changes)) {
    const other = frame[name](...given);
    assert.deepEqual([frame.values, frame.getColumnData], before, name);
    const same = frame.copy();
    same[name](...given, { inplace: true });
    assert.deepEqual([same.values, same.columns], [other.values, other.columns], name);
  }
  frame.fillNa([0], { columns: ['waited_s'] });
  assert.deepEqual([frame.values, frame.getColumnData], before);
  const column = frame.column('fault');
  assert.deepEqual(column.dropDuplicates({ keep: 'last' }).values, ['crash', 'pause']);
  assert.deepEqual(column.values, ['pause', 'crash', 'pause']);
});

test('columns without gaps are kept, whatever they hold', () => {
  const frame = new DataFrame({ run: [1, 2], ms: [Number.NaN, 3], error: [null, 'eof'] });
  assert.deepEqual(frame.dropNa({ axis: 0 }).columns, ['run']);
  assert.deepEqual(frame.dropNa().values, [[2, 3, 'eof']]);
});

test('rows are found by their labels, one or several, with quotes or without', () => {
  const named = runs()
    .iloc({ rows: [0, 1] })
    .setIndex({ column: 'fault', drop: true });
  for (const rows of [['crash'], ['"crash"']])
    assert.deepEqual(named.loc({ rows }).column('workers').values, [9]);
  assert.deepEqual(named.loc({ rows: ['crash', 'pause'] }).index, ['crash', 'pause']);
  assert.deepEqual(named.column('workers').loc(['crash']).values, [9]);
  assert.throws(() => named.loc({ rows: ['crsh'] }), /did you mean crash/);
});

test('a sample is some rows, the same each time', async () => {
  const many = new DataFrame(Array.from({ length: 9 }, (_, run) => ({ run })));
  const some = await many.sample(4);
  assert.equal(some.column('run').nUnique(), 4);
  assert.deepEqual((await many.sample(4)).values, some.values);
  assert.equal((await many.column('run').sample(2)).shape[0], 2);
});

test('instants are in UTC, wherever it is asked, whether with a T or a blank', (context) => {
  const { TZ = '' } = process.env;
  context.onTestFinished(() => {
    process.env['TZ'] = TZ;
  });
  process.env['TZ'] = 'Asia/Tokyo';
  const at = new Series(['2026-05-01T23:30:00Z', '2026-05-01 23:30:00', '2026-05-01 23:30:00:870']);
  assert.deepEqual(at.dt.hours().values, [23, 23, 23]);
  assert.deepEqual(at.dt.dayOfWeekName().values, ['Friday', 'Friday', 'Friday']);
  const dates = new Series([new Date('2026-05-01T23:30:00Z')]);
  assert.deepEqual(dates.dt.dayOfMonth().values, [1]);
  assert.match(dates.toString() + new DataFrame({ dates: dates.values }), /2026-05-01T.*2026-05-01T/s);

  const days = dateRange({ start: '2026-04-30', period: 3, freq: 'D' });
  assert.deepEqual(days, ['4/30/2026, 12:00:00 AM', '5/1/2026, 12:00:00 AM', '5/2/2026, 12:00:00 AM']);
  const halfHours = dateRange({ start: '2026-05-01 23:00', end: '2026-05-02 00:10', freq: '30m' });
  assert.deepEqual(new Series(halfHours).dt.hours().values, [23, 23, 0]);
  assert.deepEqual(dateRange({ end: '2026-01-01', period: 2, freq: 'M' })[0], '12/1/2025, 12:00:00 AM');
  const months = new Series(dateRange({ start: '2026-01-31', period: 3, freq: 'M' }));
  assert.deepEqual(months.dt.dayOfMonth().values, [31, 28, 31], 'each month has its last day');
});

test('the difference of nanoseconds, which are texts, is a number', () => {
  const frame = new DataFrame({ sent_ns: [1795405723709941304n, null], done_ns: [1795405723709941305n, 2n] });
  assert.deepEqual(frame['done_ns'].sub(frame['sent_ns']).values, [1, Number.NaN]);
});

test('values are counted as they are, the most frequent first', () => {
  const column = new Series([0.5, 3.2, 3.5, 3.5, null]);
  assert.equal(column.nUnique(), 3);
  const counts = column.valueCounts();
  assert.deepEqual(
    [counts.index, counts.values],
    [
      [3.5, 0.5, 3.2],
      [2, 1, 1],
    ],
  );
});

test('what cannot be said is refused with what to do', () => {
  assert.throws(
    () => runs().groupby(['fault']).agg({ workers: 'avg' }),
    /unknown group operation: avg\nThere are: count/,
  );
  assert.throws(() => runs().head(2).groupby(['fualt']), /did you mean fault/);
  assert.throws(() => runs().groupby(['workers']).mean(), /Can't perform math operation on column fault/);
  assert.throws(
    () =>
      runs()
        .loc({ columns: ['fault'] })
        .describe(),
    /no column of numbers.*\n.*valueCounts/,
  );
  assert.throws(() => runs().plot('here'), /plot\(frame, \{ mark/);
  assert.throws(() => runs().toExcel(), /Excel opens and saves CSV/);
});

test('frames with the same columns can be merged again and again', () => {
  const frame = (waited_s: number) => new DataFrame([{ fault: 'pause', waited_s }]);
  const both = merge({ left: frame(1), right: frame(2), on: ['fault'], how: 'inner' });
  const all = merge({ left: both, right: frame(3), on: ['fault'], how: 'inner' });
  assert.equal(new Set(all.columns).size, 4);
  assert.deepEqual(all.values, [['pause', 1, 2, 3]]);
});

test('the deviation in a window is exact for large numbers, too', () => {
  const frame = new DataFrame({ ms: [1e9, 1e9 + 1, 1e9 + 2] });
  assert.equal(frame['rolling'](3).std().column('ms_std').values.at(-1), 1);
});

test('a large value does not disturb the windows after it', () => {
  const windows = (first: number) => new DataFrame({ ms: [first, 1, 2, 3] })['rolling'](2);
  assert.deepEqual(windows(1e9).var().column('ms_var').values.slice(2), [0.5, 0.5]);
  assert.deepEqual(windows(1e17).sum().column('ms_sum').values.slice(2), [3, 5]);
});

test('an infinite value counts as missing in a window, and does not disturb the next ones', () => {
  const frame = new DataFrame({ ratio: [1, Number.POSITIVE_INFINITY, 2, 4] });
  assert.deepEqual(frame['rolling'](2).mean().column('ratio_mean').values.slice(-1), [3]);
});

test('running sums stand beside their spans, even after a span without rows', () => {
  const frame = new DataFrame({ at_s: [0, 2, 2], ms: [1, 2, 3] });
  const sums = frame['resample'](1, { on: 'at_s' }).cumSum();
  assert.deepEqual(sums.column('at_s').values, [0, 2, 2]);
  assert.deepEqual(sums.column('ms_cumsum').values, [1, 2, 5]);
});

test('a window holds a whole number of rows', () => {
  const frame = new DataFrame({ ms: [1, 2, 3] });
  assert.throws(() => frame['rolling'](2.5), /2.5 is not a valid number of rows/);
});

test('a frame without rows has neither windows nor spans of time', () => {
  const frame = new DataFrame({ at_s: [1, 2], ms: [3, 4] });
  const none = frame.query(frame.column('ms').gt(9));
  assert.deepEqual(none['rolling']('1s', { on: 'at_s' }).mean().column('ms_mean').values, []);
  assert.deepEqual(none['resample'](1, { on: 'at_s' }).mean().column('ms_mean').values, []);
});

test('booleans for more rows than a frame has are refused', () => {
  const frame = new DataFrame({ ms: [1, 2, 3] });
  const isLong = frame.column('ms').gt(1);
  const two = frame.head(2);
  assert.throws(() => two.loc({ rows: isLong.values as boolean[] }), /expected 2 values, received 3/);
});

test('missing values keep their places in rows and columns', () => {
  const columns = ['severity', 'from', 'to'];
  const frame = new DataFrame(
    [
      [null, 5, 9],
      [1, 5, 9],
    ],
    { columns },
  );
  assert.deepEqual(frame.apply((row: number[]) => row[2]! - row[1]!).values, [4, 4]);
  const gaps = new DataFrame({ a: [1, 2, 3], b: [1, Number.NaN, 3] });
  assert.deepEqual(gaps.cumSum({ axis: 0 }).column('b').values, [1, Number.NaN, 4]);
});

test('arrays that a function returns for columns become columns, and those for rows become rows', () => {
  const double = (values: number[]) => values.map((value) => value * 2);
  const square = new DataFrame({ a: [1, 2], b: [3, 4] }, { index: ['x', 'y'] });
  const tall = new DataFrame({ a: [1, 2, 3], b: [4, 5, 6] });
  for (const frame of [square, tall])
    for (const axis of [0, 1] as const) {
      const { values, index, columns } = frame.apply(double, { axis });
      assert.deepEqual(values, (frame.values as number[][]).map(double));
      assert.deepEqual([index, columns], [frame.index, frame.columns]);
    }
  const ends = tall.apply((values: number[]) => [values[0], values.at(-1)], { axis: 0 }) as typeof tall;
  assert.deepEqual(ends.column('b').values, [4, 6]);
  assert.deepEqual(ends.index, [0, 1]);
  assert.throws(
    () => tall.apply((values: number[]) => values.filter((n) => n > 1), { axis: 0 }),
    /lengths: 2,3/,
  );
});

test('a single name drops its column, and no others', () => {
  const frame = new DataFrame([[1, 2, 3]], { columns: ['fault', 'fault_confirmed', 'ms'] });
  assert.deepEqual(frame.drop({ columns: 'fault_confirmed' }).columns, ['fault', 'ms']);
  assert.throws(() => frame.drop({ columns: 'falt' }));
});

test('durations in nanoseconds are numbers', () => {
  const times = new DataFrame({ due_ns: [10n, 9n], sent_ns: [9n, 10n] });
  assert.deepEqual(times.column('due_ns').gt(times.column('sent_ns')).values, [true, false]);
  const frame = new DataFrame({ latency_ns: [10n, 9n] });
  assert.deepEqual(frame.sortValues('latency_ns').column('latency_ns').values, [9, 10]);
  assert.equal(frame.column('latency_ns').max(), 10);
});

test('a column of booleans with gaps chooses the rows in which it is true', () => {
  const frame = new DataFrame({ run: [1, 2, 3], fault_confirmed: [null, true, false] });
  assert.deepEqual(frame.query(frame.column('fault_confirmed')).column('run').values, [2]);
});

test('nanoseconds are subtracted only from a column of the same length', () => {
  assert.throws(() => new Series([10n, 20n]).sub(new Series([1n])), /lacks the label 1/);
});

test('an empty label does not select the label 0', () => {
  assert.throws(() => new Series([5, 6]).loc(['']), /unknown label/);
});

test('a row that begins with a time can be appended', () => {
  const frame = new DataFrame({ at: [new Date(0)], ms: [1] });
  assert.deepEqual(frame.append([new Date(1), 2] as never, [1]).values.at(-1), [new Date(1), 2]);
});
