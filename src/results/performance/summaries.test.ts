import assert from 'node:assert/strict';
import { test } from 'vitest';
import { type ConfigurationSummary, countUnbounded, ratioOf, relativeTo } from './summaries.js';
import type { PerformanceRow } from './table.js';

/** A trial with 1,000 requests a second, of which `failed` fail. It has no latency unless `known` gives one. */
const trial = (failed: number, known: Partial<PerformanceRow> = {}) =>
  ({
    throughput_per_s: 1000 - failed,
    failed_per_s: failed,
    mean_ms: null,
    p50_ms: null,
    p99_ms: null,
    ...known,
  }) as PerformanceRow;

test('a percentile that no trial has is unbounded if failed requests fill its tail', () => {
  const rows = [0, 10, 11, 500, 501].map((failed) => trial(failed));
  assert.deepEqual(
    (['mean_ms', 'p50_ms', 'p99_ms'] as const).map((statistic) => countUnbounded({ rows }, statistic)),
    [0, 1, 3],
  );
});

test('if another trial has the percentile, any failure explains why it is missing', () => {
  const rows = [trial(5, { p99_ms: 3, mean_ms: 1 }), trial(1), trial(0)];
  assert.deepEqual([countUnbounded({ rows }, 'p99_ms'), countUnbounded({ rows }, 'mean_ms')], [1, 0]);
});

/** A configuration whose trials have these latencies. */
const summary = (mean: number | null, ...latencies: (number | null)[]) =>
  ({
    means: { mean_ms: mean === null ? null : { value: mean } },
    rows: latencies.map((mean_ms, block_id) => trial(0, { mean_ms, block_id })),
  }) as ConfigurationSummary;

const measured = summary(2, 2, 2);

test('a ratio leaves out the trials that lack the statistic', () => {
  assert.equal(ratioOf(summary(6, 4, null, 8), measured, 'mean_ms')?.value, 3);
});

test('there is no ratio if either mean is missing', () => {
  const unmeasured = summary(null, null);
  assert.equal(ratioOf(unmeasured, measured, 'mean_ms'), null);
  assert.equal(ratioOf(measured, unmeasured, 'mean_ms'), null);
});

test('there is no ratio to a baseline of 0', () => {
  assert.equal(ratioOf(measured, summary(0, 0), 'mean_ms'), null);
});

test('the baseline’s mean is that of the blocks that a paired ratio uses', () => {
  const { ratios, baselineMeans } = relativeTo(summary(6, 4, 8), summary(34, 1, 3, 98));
  assert.deepEqual([ratios.mean_ms?.value, baselineMeans.mean_ms], [3, 2]);
});
