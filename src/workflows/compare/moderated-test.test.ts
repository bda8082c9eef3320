import assert from 'node:assert/strict';
import { test } from 'vitest';
import { drawNormals } from '../../../test/helpers/data/normals.js';
import { createRandom } from '../../common/random.js';
import { judge } from './judge.js';
import type { Point } from './measures.js';
import { combined, contrastsOf, pValueOf } from './moderated-test.js';

test('a single row gets a t-test with the variance of the reference', () => {
  const reference = [1, 2, 3].map((value) => ({ block: `${value}`, value }));
  const sample = {
    condition: '',
    suspect: [5, 5, 5],
    reference,
    isPaired: false,
    minVariance: 0,
    addedVariance: 0,
  };
  const moderated = contrastsOf([sample]).get(sample)?.moderated;
  assert.ok(moderated);
  // with two degrees of freedom, the tail of Student's t has a closed form
  const t = 3 / Math.sqrt(2 / 3);
  assert.equal(pValueOf(moderated).toFixed(6), (0.5 - t / (2 * Math.sqrt(2 + t * t))).toFixed(6));
});

test('rows that drift together are no more precise than one of them', () => {
  const row = { difference: 0.2, standardError: 0.125, degreesOfFreedom: 4 };
  assert.deepEqual(combined([row, row, row, row]), row);
});

test('a noisy row among steady ones keeps most of its own variance', () => {
  const samples = [0.02, 0.03, 0.02, 0.01, 0.03, 0.02, 0.6, 0.5].map((deviation) => ({
    condition: '',
    suspect: [0, 0, 0],
    reference: [-deviation, 0, deviation].map((value) => ({ block: '', value })),
    isPaired: false,
    minVariance: 0,
    addedVariance: 0,
  }));
  const noisy = [...contrastsOf(samples).values()].at(-1);
  assert.ok(noisy && noisy.moderated.standardError > 0.8 * noisy.plain.standardError);
});

/** Fourteen rows in five blocks that drift by 15%, with 3% noise. Returns how many of 100 comparisons fail. */
function failuresIfSlower(factor: number, slowerRows: number) {
  const random = createRandom(1);
  const comparisons = Array.from({ length: 100 }, () =>
    [...drawNormals(random, 5, 0, 0.15)].flatMap((drift, block) =>
      [...drawNormals(random, 28, 0, 0.03)].map((noise, i) => ({
        side: i < 14 ? 'A' : 'B',
        condition: `${i % 14}`,
        kind: 'write',
        block: `${block}`,
        served: (1000 * Math.exp(drift + noise)) / (i >= 28 - slowerRows ? factor : 1),
      })),
    ),
  );
  return comparisons.filter((points) =>
    judge(points as Point[], 0.1).some(({ verdict }) => verdict === 'worse'),
  ).length;
}

test('five paired blocks show a 1.2-fold slowdown in spite of their drift', () => {
  assert.ok(failuresIfSlower(1.2, 14) >= 95);
  assert.ok(failuresIfSlower(1.2, 1) >= 95);
  assert.ok(failuresIfSlower(1, 0) <= 5);
});

test.for([
  { trials: 5, stalled: 1, verdict: 'undecided' },
  { trials: 9, stalled: 6, verdict: 'worse' },
  { trials: 20, stalled: 8, verdict: 'worse' },
])('if $stalled of $trials trials stall, B is $verdict', ({ trials, stalled, verdict }) => {
  const points = ['A', 'B'].flatMap((side) =>
    Array.from({ length: trials }, (_, i) => {
      const served = (side === 'B' && i < stalled ? 130 : 1000) + 5 * i;
      return { side, condition: '', kind: 'write', block: `${side}${i}`, served };
    }),
  );
  assert.equal(judge(points as Point[], 0.1)[0]?.verdict, verdict);
});
