import assert from 'node:assert/strict';
import { test } from 'vitest';
import { comparisonText } from './format.js';
import { isTested, judge } from './judge.js';
import type { Point } from './measures.js';

const CRASH = {
  losesLeader: true,
  disruption_s: 5,
  downtime_s: 5,
  lost_writes: 0,
  served: 0.9,
  onTime: 0.9,
  median_ms: 5,
  p99_ms: 5000,
  failed_fraction: 0.05,
  before_median_ms: 4,
  since_median_ms: 4,
};

/** Five equal trials a side. As in a dataset, only the writes have the outage. */
function compared(ofA: Partial<Point>, changeInB: Partial<Point>) {
  const points = ['A', 'B'].flatMap((side) =>
    [1, 2, 3, 4, 5].flatMap((trial) => {
      const run = {
        ...CRASH,
        ...ofA,
        ...(side === 'B' && changeInB),
        side,
        condition: 'crash',
        block: side + trial,
      };
      const reads = { ...run, kind: 'read', disruption_s: null, downtime_s: null, lost_writes: null };
      return [reads, { ...run, kind: 'write' }];
    }),
  );
  return judge(points as Point[], 0.1);
}

function worseMeasures(ofA: Partial<Point>, changeInB: Partial<Point>): string[] {
  const ratios = compared(ofA, changeInB).flatMap((row) => row.ratios);
  return [...new Set(ratios.filter(({ verdict }) => verdict === 'worse').map(({ measure }) => measure))];
}

const NO_RECOVERY = { censored: ['disruption_s', 'downtime_s'] } as const;
const SLOWER = { p99_ms: 50_000 };

test('the latency of a row with an outage is reported but not tested, and the text says so', () => {
  const judgements = compared({}, SLOWER);
  const latencies = judgements.flatMap(({ ratios }) => ratios.filter(({ measure }) => measure === 'p99_ms'));
  assert.deepEqual(
    latencies.map((ratio) => [ratio.value, ratio.verdict, isTested(ratio)]),
    [
      [10, 'undecided', false],
      [10, 'undecided', false],
    ],
  );
  const text = comparisonText(['old', 'new'], judgements, 0.1);
  assert.match(text, /reads .* see outage/);
  assert.match(text, /"see outage": the leader was lost/);
});

test('in such a row, B is worse if it fails more requests, stays down, or loses a write', () => {
  assert.deepEqual(worseMeasures({}, { failed_fraction: 0.3, downtime_s: 15 }), ['downtime_s']);
  assert.deepEqual(worseMeasures({}, { ...NO_RECOVERY, disruption_s: 8 }), ['disruption_s']);
  assert.deepEqual(worseMeasures({}, { lost_writes: 1 }), ['lost_writes']);
});

test('where A does not recover, failed requests are still tested', () => {
  assert.deepEqual(worseMeasures(NO_RECOVERY, { failed_fraction: 0.5 }), ['failed_fraction']);
});

test('latency is tested under a slow fault, if A has no outage, and if a side has no downtime', () => {
  assert.deepEqual(worseMeasures({ losesLeader: false }, SLOWER), ['p99_ms']);
  assert.deepEqual(worseMeasures({ disruption_s: 0, downtime_s: 0, failed_fraction: 0 }, SLOWER), ['p99_ms']);
  assert.deepEqual(worseMeasures({ downtime_s: null }, SLOWER), ['p99_ms']);
  assert.deepEqual(worseMeasures({}, { ...SLOWER, downtime_s: null }), ['p99_ms']);
});

test('a percentile counts if the outage hit at most half of its tail', () => {
  assert.deepEqual(worseMeasures({ onTime: 0.998 }, SLOWER), ['p99_ms']);
});

test.for([0.1, 0.99])(
  'if %s of the requests are on time, only the latency outside the outage counts',
  (onTime) => {
    assert.deepEqual(worseMeasures({ onTime }, { ...SLOWER, median_ms: 50 }), []);
    assert.deepEqual(worseMeasures({ onTime }, { before_median_ms: 8 }), ['before_median_ms']);
    assert.deepEqual(worseMeasures({ onTime }, { since_median_ms: 8 }), ['since_median_ms']);
  },
);

test('failed requests count as an outage, even if no second had enough of them to be one', () => {
  assert.deepEqual(worseMeasures({ disruption_s: 0 }, SLOWER), []);
});

test('B cannot hide its latency since the fault by having no request on time', () => {
  const verdictOf = (ofA: Partial<Point>) =>
    compared(ofA, { since_median_ms: null }).find(({ question }) => question === 'outside')?.verdict;
  assert.equal(verdictOf({}), 'worse');
  assert.equal(verdictOf({ since_median_ms: null }), 'the same');
});

test('the throughput of a closed loop counts, unless the outage leaves next to none', () => {
  assert.deepEqual(worseMeasures({ downtime_s: null, onTime: null, served: 50 }, { served: 5 }), ['served']);
  assert.deepEqual(worseMeasures({ downtime_s: null, onTime: null, served: 0.5 }, { served: 0 }), []);
});
