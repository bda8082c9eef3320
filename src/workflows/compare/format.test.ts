import assert from 'node:assert/strict';
import { test } from 'vitest';
import { judgeFailures } from './failures.js';
import { comparisonText } from './format.js';
import { formatReplication } from './format-replication.js';
import { judge } from './judge.js';
import type { Point } from './measures.js';

/** Three trials, 1% apart, so that a ratio of two sides has a margin of error of 2.3%. */
function trials(side: string, condition: string, served: number, more: Partial<Point> = {}) {
  return [0.99, 1, 1.01].map((factor, i) => {
    const values = { served: factor * served, mean_ms: (1000 * factor) / served };
    return { side, condition, kind: 'read', run_id: `${i}`, block: side + i, ...values, ...more };
  }) as (Point & { run_id: string })[];
}

const POINTS = [
  ...trials('A', 'No fault', 100),
  ...trials('B', 'No fault', 100),
  ...trials('A', 'Backup', 50, { p99_ms: 90 }),
  ...trials('B', 'Backup', 20),
  ...trials('A', 'Backup', 100, { isBaseline: true }),
  ...trials('B', 'Backup', 100, { isBaseline: true }),
  ...trials('B', 'No fault', 0, { served: null, mean_ms: null, failure: 'toolkit' }).slice(2),
];
const [judgements, failures] = [judge(POINTS, 0.1), judgeFailures(POINTS)];

test('the full report has a table for each question, and says how to read it', () => {
  const text = comparisonText(['old', 'new'], judgements, 0.1, failures);
  assert.equal(
    text,
    `Does B fail more often? These are the runs in which the system under test failed.
configuration  type   A       B       toolkit failed  verdict
No fault       reads  0 of 3  0 of 3  A: 0, B: 1      inconclusive

Is B slower?
configuration  type   throughput            mean latency          verdict
No fault       reads  100% (98 to 102)      1.00× (0.98 to 1.02)  the same
Backup         reads  40.0% (39.1 to 40.9)  2.50× (2.44 to 2.56)  worse
new is worse than old in 1 of 2 rows, better in 0, the same in 1; 0 inconclusive.

Does a fault hurt B more? Each side is relative to its own baseline.
configuration  type   A    B    throughput      verdict
Backup         reads  50%  20%  40% (40 to 40)  worse
new is worse than old in 1 of 1 rows, better in 0, the same in 0; 0 inconclusive.

Ratios are B / A, with 95% confidence intervals. "The same" means within 10%.
The verdicts allow for the number of tests, and use the mean latency and every percentile that both
sides have.
A and B were not measured side by side, so a difference may also be due to the machine.
In some rows, only A has these, so they are not compared: p99 latency.
Differences below these are usually missed: throughput 1.10×, mean 1.10×.
`,
  );
});

test('the short report has the counts, the effects and the absolute speed', () => {
  const unmeasured = { effects: 0, outages: 0 };
  const baselines = judgements.slice(0, 1);
  const facts = { unmeasured, isOneMachine: false, hasCheckedWrites: false };
  const text = formatReplication({ judgements, baselines, failures: [], margin: 0.1, ...facts });
  assert.equal(
    text,
    `Of A's 1 large effect on throughput: 0 recur, 1 differs, 0 too noisy, 0 not measured.
Outages: not compared.
Lost writes: not compared.
Latency, relative to the baseline: 1 worse.

Effects beyond 10%: throughput relative to each side's baseline, with 95% confidence intervals.
configuration  type   A               B               effect
Backup         reads  50% (50 to 50)  20% (20 to 20)  other size
An effect recurs if, with 95% confidence, the sides are within twofold both in the throughput that
remains and in that which is lost. "Similar" also means within twofold.

Over 1 ratio, A and B differ by a median of 30 percentage points. These differ most:
configuration  type   B - A, in points
Backup         reads  -30 (-30 to -30)

Absolute throughput without a fault, B / A (median of the loads): reads 100%.
--all-rows lists all 3 rows, with latency and absolute speed. B is worse in 2, better in 0.
`,
  );
});
