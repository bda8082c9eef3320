import assert from 'node:assert/strict';
import { test } from 'vitest';
import { drawNormals } from '../../../test/helpers/data/normals.js';
import { createRandom } from '../../common/random.js';
import { comparisonText } from './format.js';
import { judge } from './judge.js';
import type { Point } from './measures.js';

/** Each block is faster than the one before, and has a run of A and one of B, which takes `slower` times as long. */
function campaign(slower: number, scatter = 0.01, blocks = 10, seed = 1): Point[] {
  const noise = drawNormals(createRandom(seed), 2 * blocks, 0, scatter);
  return Array.from({ length: 2 * blocks }, (_, i) => {
    const side = i % 2 === 0 ? 'A' : 'B';
    const block = Math.floor(i / 2);
    const median_ms = (20 - block) * (side === 'B' ? slower : 1) * Math.exp(noise[i]!);
    return {
      side,
      condition: 'none',
      kind: 'read',
      block: `${block}`,
      served: 1,
      median_ms,
      mean_ms: null,
      p99_ms: null,
      disruption_s: null,
      downtime_s: null,
      longest_gap_s: null,
      lost_writes: null,
      first_write_s: null,
      back_s: null,
    };
  });
}

const verdict = (points: readonly Point[], margin = 0.1) =>
  judge(points, margin).findLast(({ condition }) => condition === 'none')?.verdict;
const ratioOf = (points: readonly Point[], name: string) =>
  judge(points, 0.1)
    .flatMap(({ ratios }) => ratios)
    .find(({ measure }) => measure === name);

test('B is worse if it takes longer, and better if it takes less time', () => {
  assert.equal(verdict(campaign(1.2)), 'worse');
  assert.equal(verdict(campaign(0.8)), 'better');
  assert.equal(verdict(campaign(1)), 'the same');
});

test('a difference within the margin is the same, and runs that scatter are undecided', () => {
  assert.equal(verdict(campaign(1.05)), 'the same');
  assert.equal(verdict(campaign(1.05), 0.02), 'worse');
  assert.equal(verdict(campaign(1, 0.5)), 'undecided');
});

test('serving fewer requests is worse', () => {
  const points = campaign(1).map((one) => ({ ...one, served: one.side === 'B' ? 0.5 : 1 }));
  assert.equal(verdict(points), 'worse');
  assert.equal(ratioOf(points, 'median_ms')!.verdict, 'the same');
});

test('runs that were not made beside each other are compared without blocks', () => {
  const apart = campaign(1.2).map((one) => ({ ...one, block: one.side + one.block }));
  // the blocks differ from each other by more than that
  assert.equal(verdict(apart, 0.02), 'undecided');
  assert.equal(
    verdict(apart.map((one) => ({ ...one, median_ms: one.side === 'B' ? 60 : one.median_ms }))),
    'worse',
  );
});

test('with more comparisons, a difference needs more evidence', () => {
  const one = campaign(1.1, 0.06);
  const others = Array.from({ length: 40 }, (_, i) =>
    campaign(1, 0.06, 10, i + 2).map((point) => ({ ...point, condition: `${i}` })),
  );
  assert.equal(verdict(one, 0.01), 'worse');
  assert.equal(verdict([...one, ...others.flat()], 0.01), 'undecided');
});

test('if waits were cut short on both sides, nobody knows which is longer', () => {
  const waits = (a: number, b: number, censored: string) =>
    campaign(1).map((one) => ({
      ...{ ...one, kind: 'write' as const, median_ms: null, first_write_s: one.side === 'A' ? a : b },
      censored: censored.includes(one.side) ? (['first_write_s'] as const) : [],
    }));
  assert.equal(verdict(waits(22, 22, '')), 'the same');
  assert.equal(verdict(waits(22, 22, 'AB')), 'undecided');
  assert.equal(verdict(waits(22, 22, 'B')), 'undecided');
  assert.equal(verdict(waits(5, 22, 'B')), 'worse');
  assert.equal(verdict(waits(30, 22, 'B')), 'undecided', 'B may have waited longer than 30 s');
});

test('one run of each side decides nothing', () => {
  assert.equal(verdict(campaign(3, 0, 1)), 'undecided');
});

test('requests that only one side has are not compared', () => {
  assert.equal(verdict(campaign(1).filter(({ side }) => side === 'A')), undefined);
});

test('a side that loses writes is worse, and no loss on either side gets no column', () => {
  const losing = (lost: number) =>
    campaign(1).map((one) => ({ ...one, lost_writes: one.side === 'B' ? lost : 0 }));
  assert.equal(verdict(losing(1)), 'worse');
  assert.equal(ratioOf(losing(0), 'lost_writes'), undefined);
});

test('a longer disruption is worse although the downtime is the same, and one without an end shows no ratio', () => {
  const points = campaign(1).map((one, i) => ({
    ...one,
    downtime_s: 5,
    disruption_s: (one.side === 'B' ? 15 : 5) + i / 100,
  }));
  assert.deepEqual([verdict(points), ratioOf(points, 'disruption_s')!.value.toFixed(1)], ['worse', '3.0']);
  const endless = points.map(
    (one): Point => (one.side === 'B' ? { ...one, censored: ['disruption_s'] } : one),
  );
  assert.match(comparisonText(['a', 'b'], judge(endless, 0.1), 0.1), /B did not recover +worse: outage/);
});

test('whether B is slower, and whether a fault hurts it more, are separate questions', () => {
  const verdicts = (withFault: number, without: number) => {
    const baseline = campaign(without).map((point) => ({ ...point, isBaseline: true }));
    return judge([...campaign(withFault), ...baseline], 0.1).map(
      ({ question, verdict }) => `${question}: ${verdict}`,
    );
  };
  assert.deepEqual(verdicts(2, 2), ['speed: worse', 'cost: the same']);
  assert.deepEqual(verdicts(1, 0.5), ['speed: the same', 'cost: worse']);
});

test('one extreme trial does not make B worse', () => {
  const points = campaign(1).map((point, i) => (i === 1 ? { ...point, median_ms: 1e5 } : point));
  assert.equal(verdict(points), 'undecided');
});
