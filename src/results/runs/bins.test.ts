import assert from 'node:assert/strict';
import { test } from 'vitest';
import { sumOf } from '../core/interval.js';
import { type Bin, downsample, thinIntervals, throughputOf } from './bins.js';

function seconds(length: number, okAt: (second: number) => number): Bin[] {
  return Array.from({ length }, (_, i) => ({ fromS: i, toS: i + 1, ok: okAt(i), failed: 0, maxMs: null }));
}

const edgesOf = (bins: readonly Bin[]) => bins.map(({ fromS, toS }) => `${fromS} to ${toS}`);

test('an outage of 2 s in a day keeps a bin of its own', () => {
  const day = seconds(86_400, (second) => (second === 40_500 || second === 40_501 ? 0 : 100));
  const bins = downsample(day, 1000);
  assert.deepEqual(edgesOf(bins.filter(({ ok }) => ok === 0)), ['40500 to 40502']);
  assert.equal(bins.length, 88);
  assert.equal(sumOf(bins.map(({ ok }) => ok)), 8_639_800);
});

test('the empty seconds of a sparse workload are merged like any other', () => {
  const sparse = seconds(20, (second) => second % 2);
  assert.deepEqual(edgesOf(downsample(sparse, 10)), ['0 to 10', '10 to 20']);
});

test('a series keeps an outage that recurs in every step, also beside a partial drop', () => {
  const intervals = seconds(300, (second) => [10, 0, 0, 10][(second % 100) - 50] ?? 100);
  const zeros = thinIntervals(intervals, 100).filter(({ ok }) => ok === 0);
  assert.deepEqual(edgesOf(zeros), ['51 to 53', '151 to 153', '251 to 253']);
});

test('a series keeps a short burst of failures', () => {
  const intervals = seconds(200, () => 100).map((bin) => ({ ...bin, failed: bin.fromS === 70 ? 40 : 0 }));
  assert.deepEqual(edgesOf(thinIntervals(intervals, 100).filter(({ failed }) => failed)), ['70 to 71']);
});

test('missing rows do not lower the throughput of a merged series, and many in a row stay a gap', () => {
  const intervals = seconds(200, () => 100)
    .toSpliced(120, 40)
    .toSpliced(30, 2);
  const bins = thinIntervals(intervals, 100);
  assert.deepEqual(edgesOf(bins), ['0 to 100', '100 to 120', '160 to 200']);
  assert.deepEqual(bins.map(throughputOf), [100, 100, 100]);
});

test('missing rows stay a gap', () => {
  const incomplete = seconds(20, () => 5).toSpliced(3, 2);
  assert.deepEqual(edgesOf(downsample(incomplete, 10)), ['0 to 3', '5 to 10', '10 to 20']);
});
