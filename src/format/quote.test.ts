import assert from 'node:assert/strict';
import { test } from 'vitest';
import { meanText, ratioText } from './quote.js';

test('a ratio of throughputs is a percentage, and one of latencies a factor', () => {
  const row = { ratio: 0.5, ratio_ci_low: 0.4, ratio_ci_high: 0.6 };
  assert.equal(ratioText({ ...row, metric: 'throughput_per_s' }), '50% (40 to 60)');
  assert.equal(ratioText({ ...row, metric: 'p99_ms' }), '0.50× (0.40 to 0.60)');
});

test('a mean of trials has the interval of Student’s t, and a single trial has none', () => {
  // R: t.test(c(9, 10, 11))$conf.int is 7.515862 12.484138
  assert.equal(meanText([9, 10, 11], 's'), '10 s (7.52 to 12.5)');
  assert.equal(meanText([9]), '9');
  assert.equal(
    meanText({ mean: 1500, ci_low: 1400, ci_high: 1600 }, 'reads/s'),
    '1,500 reads/s (1,400 to 1,600)',
  );
});

test('a missing row or value is an error, and no gap in a sentence', () => {
  assert.throws(() => ratioText(undefined), /Check that the query finds one/);
  assert.throws(() => meanText(undefined), /Check that the query finds one/);
  assert.throws(() => meanText([]), /for each trial/);
  assert.throws(() => meanText([1, Number.NaN]), /for each trial/);
});
