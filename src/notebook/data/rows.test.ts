import assert from 'node:assert/strict';
import { test } from 'vitest';
import { danfojs } from '../../frames/danfo.js';
import { type Frame, frame } from './frame.js';
import { tableRows } from './rows.js';

const { DataFrame } = danfojs();

interface Run {
  scenario: string;
  workers: number;
  severity: number;
}

const runs = () =>
  new DataFrame([
    { scenario: 'pause', workers: 3, severity: Number.NaN },
    { scenario: 'crash', workers: 7, severity: 2 },
    { scenario: 'pause', workers: 5, severity: 1 },
  ]) as unknown as Frame<Run>;

test('every result of danfojs is a table, in which missing values are null', () => {
  const all = runs();
  assert.deepEqual(tableRows(all.head(1)), [{ scenario: 'pause', workers: 3, severity: null }]);
  assert.deepEqual(tableRows(all.danfo.groupby(['scenario']).col(['workers']).mean()), [
    { scenario: 'pause', workers_mean: 4 },
    { scenario: 'crash', workers_mean: 7 },
  ]);
  assert.deepEqual(tableRows(all.column('workers')), [{ workers: 3 }, { workers: 7 }, { workers: 5 }]);
});

test('labels with words become a column', () => {
  const described = tableRows(runs().describe());
  assert.deepEqual(Object.keys(described[0]!), ['index', 'workers', 'severity']);
  assert.deepEqual([described[0]!['index'], described[0]!['workers']], ['count', 3]);
  const counts = tableRows(runs().column('scenario').valueCounts());
  assert.deepEqual(counts, [
    { index: 'pause', value: 2 },
    { index: 'crash', value: 1 },
  ]);
});

test('row labels are kept beside columns named index and label', () => {
  const table = new DataFrame([{ index: 1, label: 2 }], { index: ['first'] });
  assert.deepEqual(tableRows(table), [{ 'row label': 'first', index: 1, label: 2 }]);
});

test('sorting a frame puts missing values last', () => {
  const sorted = (ascending: boolean) =>
    tableRows(runs().sortValues('severity', { ascending })).map(({ severity }) => severity);
  assert.deepEqual(sorted(true), [1, 2, null]);
  assert.deepEqual(sorted(false), [2, 1, null]);
  const frame = runs().danfo;
  frame.sortValues('workers', { inplace: true });
  assert.deepEqual(frame.column('workers').values, [3, 5, 7]);
});

test('results of a frame are sorted like the frame, and have all methods of danfojs', () => {
  const means = runs().groupby(['scenario']).col(['severity']).mean();
  assert.deepEqual(means.sortValues('severity_mean').column('scenario').values, ['pause', 'crash']);
  const some = runs().query([true, false, true]);
  assert.deepEqual(some.sortValues('severity').column('workers').values, [5, 3]);
  assert.deepEqual(some.head(1).danfo.shape, [1, 3]);
});

test('explains what is no table', () => {
  assert.throws(() => tableRows(42), /expected a table, received 42\n.*the rows of data\.sql/);
  assert.throws(() => tableRows(1795405723709941304n), /expected a table, received 1795405723709941304\n/);
  assert.throws(() => tableRows([1, 2]), /a list of values that are not rows/);
  assert.throws(() => tableRows(runs().groupby(['scenario'])), /received groups.*mean\(\)/);
});

test('in a frame, missing values do not count as 0, and nanoseconds are exact', () => {
  const made = frame([
    { node: 'raft1', ms: 2, start_ns: 1795405723709941304n },
    { node: 'raft1', ms: null, start_ns: 1n },
  ]);
  assert.equal(made.column('ms').mean(), 2);
  assert.deepEqual(tableRows(made)[1], { node: 'raft1', ms: null, start_ns: '1' });
  assert.equal(made.values[0]![2], '1795405723709941304');
  assert.deepEqual(tableRows(frame([])), []);
});
