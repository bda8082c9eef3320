import assert from 'node:assert/strict';
import fc from 'fast-check';
import { test } from 'vitest';
import { createRandom } from '../../common/random.js';
import { drawNormals } from '../../tools/testing/normals.js';
import { judgeFailures } from './failures.js';
import { judge, type Point } from './judge.js';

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
const sevenTrials = (random: () => number, rate: number, noise: number) =>
  [...drawNormals(random, 7, 0, noise)].map((error) => rate * Math.exp(error));

const STEADY = [1000, 1010, 990, 1005, 995, 1020, 980];
const failing = (count: number, cause: Trial = 'system') =>
  STEADY.map((rate, i) => (i < count ? cause : rate));

test('five crashes in seven runs are worse than none, although the other runs are as fast', () => {
  assert.deepEqual(verdictsOf(study(STEADY, failing(5))), ['worse', 'undecided']);
  assert.equal(verdictsOf(study(failing(5), STEADY))[0], 'better');
});

test('one crash is inconclusive, and never the same', () => {
  assert.deepEqual(verdictsOf(study(STEADY, failing(1))), ['undecided', 'undecided']);
});

test('a side that never completes a run is worse, however few trials it has', () => {
  assert.deepEqual(verdictsOf(study([1000, 990], ['system', 'system'])), ['worse']);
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

test('if B is half as fast, stalling or crashing any of its trials never makes it pass', () => {
  const fates = fc.array(fc.constantFrom(1, 1, 1, 0, 0.01, 0.3, 'system' as const), {
    minLength: 7,
    maxLength: 7,
  });
  const noises = fc.constantFrom(0.01, 0.05, 0.1, 0.15);
  const property = fc.property(fc.nat(), noises, fc.boolean(), fates, (seed, noise, isPaired, fateOf) => {
    const random = createRandom(seed);
    const [a, b] = [sevenTrials(random, 1000, noise), sevenTrials(random, 500, noise)];
    const damaged = b.map((rate, i) => (fateOf[i] === 'system' ? 'system' : rate * Number(fateOf[i])));
    assert.ok(isWorse(study(a, b, { isPaired })));
    assert.ok(isWorse(study(a, damaged, { isPaired })));
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
});

test.for([
  { noise: 0.1, stalls: 0, crashes: 0 },
  { noise: 0.5, stalls: 0, crashes: 0 },
  { noise: 0.1, stalls: 0.1, crashes: 0.1 },
  { noise: 0.1, stalls: 0.5, crashes: 0 },
  { noise: 0.1, stalls: 0, crashes: 0.3 },
])('equal studies fail at most one time in twenty: %o', ({ noise, stalls, crashes }) => {
  const random = createRandom(1);
  const side = () =>
    sevenTrials(random, 1000, noise).map((rate) => {
      if (random() < crashes) return 'system';
      return random() < stalls ? 0 : rate;
    });
  const alarms = Array.from({ length: 2000 }, () => isWorse(study(side(), side()))).filter(Boolean);
  assert.ok(alarms.length <= 100, `${alarms.length} of 2,000`);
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
