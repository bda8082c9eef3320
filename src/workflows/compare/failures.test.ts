import assert from 'node:assert/strict';
import { test } from 'vitest';
import { judgeFailures } from './failures.js';
import { judge } from './judge.js';
import type { Point } from './measures.js';

/** A throughput, or who failed. */
type Trial = number | 'system' | 'toolkit';

function study(a: readonly Trial[], b: readonly Trial[], { condition = 'limit', isPaired = false } = {}) {
  const pointsOf = (side: string, trials: readonly Trial[]) =>
    trials.map((trial, i) => ({
      side,
      condition,
      kind: 'read',
      run_id: `t${i}`,
      block: isPaired ? `${i}` : side + i,
      ...(typeof trial === 'number' ? { served: trial } : { failure: trial }),
    }));
  return [...pointsOf('A', a), ...pointsOf('B', b)] as (Point & { run_id: string })[];
}

const verdictsOf = (points: ReturnType<typeof study>) =>
  [...judgeFailures(points), ...judge(points, 0.1)].map(({ verdict }) => verdict);
const isWorse = (points: ReturnType<typeof study>) => verdictsOf(points).includes('worse');

const STEADY = [1000, 1010, 990, 1005, 995, 1020, 980];
const failing = (count: number, cause: Trial = 'system') =>
  STEADY.map((rate, i) => (i < count ? cause : rate));

test('five crashes in seven runs are worse than none, although the other runs are as fast', () => {
  assert.deepEqual(verdictsOf(study(STEADY, failing(5))), ['worse', 'worse']);
  assert.equal(verdictsOf(study(failing(5), STEADY))[0], 'better');
});

test('one crash is inconclusive, and never the same', () => {
  assert.deepEqual(verdictsOf(study(STEADY, failing(1))), ['undecided', 'undecided']);
});

test('a side that never completes a run is worse, however few trials it has', () => {
  assert.deepEqual(verdictsOf(study([1000, 990], ['system', 'system'])), ['worse', 'worse']);
});

test('one crash in each of ten configurations is worse', () => {
  const points = Array.from({ length: 10 }, (_, i) => study(STEADY, failing(1), { condition: `${i}` }));
  assert.ok(isWorse(points.flat()));
});

test('failures of the toolkit do not count against the system', () => {
  assert.deepEqual(verdictsOf(study(STEADY, failing(4, 'toolkit'))), ['undecided', 'the same']);
});

test('a run with reads and writes fails once', () => {
  const reads = study(STEADY, failing(4));
  const rows = judgeFailures([...reads, ...reads.map((run) => ({ ...run, kind: 'write' as const }))]);
  assert.deepEqual(
    rows.map(({ kinds, b }) => [kinds, b.failed]),
    [[['read', 'write'], 4]],
  );
});

test('failures of the toolkit are no good runs either', () => {
  const [row] = judgeFailures(study(STEADY, ['system', 'system', ...failing(5, 'toolkit').slice(0, 5)]));
  assert.deepEqual([row?.b, row?.verdict], [{ failed: 2, runs: 2, toolkit: 5 }, 'worse']);
});

test('a crash in another configuration does not hide four in seven runs', () => {
  const other = study(STEADY, failing(1), { condition: 'other' });
  const rows = judgeFailures([...study(STEADY, failing(4)), ...other]);
  assert.deepEqual(
    rows.map(({ condition, b, verdict }) => [condition, b.failed, verdict]),
    [
      ['limit', 4, 'worse'],
      ['other', 1, 'undecided'],
      [null, 5, 'worse'],
    ],
  );
});

test('if A fails too, B needs more failures', () => {
  const other = study(failing(1), STEADY, { condition: 'other' });
  const verdictOf = (count: number) =>
    judgeFailures([...study(STEADY, failing(count)), ...other])[0]?.verdict;
  assert.deepEqual([verdictOf(4), verdictOf(5)], ['undecided', 'worse']);
});

test('if B is half as fast, stalling or crashing any number of its trials never makes it pass', () => {
  for (const fate of [0, 10, 'system'] as const)
    for (const count of STEADY.keys()) {
      const halved = STEADY.map((rate, i) => (i <= count ? fate : rate / 2));
      assert.ok(isWorse(study(STEADY, halved)), `${count + 1} × ${fate}`);
      assert.ok(isWorse(study(STEADY, halved, { isPaired: true })), `${count + 1} × ${fate}, paired`);
    }
});

test('a stalled trial does not hide that a fault hurts B twice as much, on a machine twice as fast', () => {
  const baselines = study(
    STEADY,
    STEADY.map((rate) => 2 * rate),
  ).map((run) => ({ ...run, isBaseline: true }));
  const withFault = study(STEADY.toReversed(), [0, ...STEADY.slice(1).toReversed()]);
  const others = Array.from({ length: 40 }, (_, i) => study(STEADY, STEADY, { condition: `${i}` }));
  assert.ok(isWorse([...withFault, ...baselines, ...others.flat()]));
});
