import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { FrameOrSeries } from './cells.js';
import { danfojs } from './danfo.js';
import type { Groups } from './groups.js';

const { DataFrame, Series } = danfojs();
const waits = () => new DataFrame({ node: ['leader', 'leader', 'follower'], wait_s: [9, 7, 0.1] });
const describe = (table: FrameOrSeries) =>
  JSON.stringify([table.values, table.index, table.columns, table.dtypes, table.toCSV(), String(table)]);

/** Empties every array in a value. */
function spoil(value: unknown) {
  if (value instanceof Object) Object.values(value).forEach(spoil);
  if (Array.isArray(value)) value.length = 0;
}

test('sorting the values of a column leaves the frame as it was', () => {
  const frame = waits();
  assert.deepEqual(frame['wait_s'].values.sort(), [0.1, 7, 9]);
  assert.deepEqual(frame.groupby(['node']).col(['wait_s']).max().values, [
    ['leader', 9],
    ['follower', 0.1],
  ]);
});

test('no getter hands out an array that a frame, a series or their groups use', () => {
  for (const table of [waits(), waits().column('wait_s')]) {
    const before = describe(table);
    for (const getter of [
      'values',
      'index',
      'columns',
      'dtypes',
      'getColumnData',
      'axis',
      'shape',
    ] as const) {
      spoil(table[getter]);
      assert.equal(describe(table.copy()), before, getter);
    }
    spoil(table.toJSON());
    assert.equal(describe(table), before);
  }
  const groups = waits().groupby(['node']);
  spoil(groups.groups);
  assert.deepEqual(groups.size().values, waits().groupby(['node']).size().values);
});

test('no frame, series or group keeps an array of its caller', () => {
  const options = () => ({ index: ['a', 'b'], columns: ['ms'], dtypes: ['float32'] });
  const makers: Record<string, (given: <T>(value: T) => T) => object> = {
    rows: (given) => new DataFrame(given([[1], [2]]), given(options())),
    columns: (given) => new DataFrame(given({ ms: [1, 2] }), given(options())),
    series: (given) => new Series(given([1, 2]), given(options())),
    iloc: (given) => waits().iloc({ rows: given([2, 0]) }),
    setIndex: (given) => waits().setIndex({ index: given(['a', 'b', 'c']) }),
    addColumn: (given) => waits().addColumn('n', given([1, 2, 3])),
    groups: (given) =>
      waits()
        .groupby(given(['node']))
        .col(given(['wait_s'])),
  };
  for (const [name, make] of Object.entries(makers)) {
    const given: unknown[] = [];
    const spoiled = make((value) => {
      given.push(value);
      return value;
    });
    spoil(given);
    const [actual, expected] = [spoiled, make((value) => value)].map((one) =>
      name === 'groups' ? (one as Groups).operations('max') : (one as FrameOrSeries),
    );
    assert.equal(describe(actual!), describe(expected!), name);
  }
});

test('a loop does not get a new copy for each row, and the frame does not use the copy', () => {
  const series = new Series(Array.from({ length: 1000 }, (_, i) => i));
  const copies = new Set(series.index.map(() => series.values));
  assert.ok(copies.size < 20, `${copies.size} copies`);
  for (const copy of copies) copy.reverse();
  assert.deepEqual([series.iat(0), series.add(series).iat(1), series.cumSum().iat(2)], [0, 2, 3]);
  series.add(1, { inplace: true });
  assert.equal(series.values[0], 1);
});
