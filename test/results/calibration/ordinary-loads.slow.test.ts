import assert from 'node:assert/strict';
import { describe, test } from 'vitest';
import { OUTAGE } from '../../../src/results/outage/outage.js';
import { type Experiment, ORDINARY_LOADS, ordinaryRun } from './ordinary-loads.js';

const LIMIT_S = 10;
const SEEDS = [1, 2, 3, 4];

describe.for(Object.entries(ORDINARY_LOADS))('%s', ([, load]) => {
  function measure(changes: Partial<Experiment>) {
    const run = ordinaryRun(load, { seed: 1, faultS: 120, endS: 270, outageS: 0, depth: 1, ...changes });
    const [row] = OUTAGE.rowsOf(run, [{ workers: load.clients ?? null }]);
    const { disruption_s, recovered, healthy_before } = row as {
      disruption_s: number;
      recovered: boolean;
      healthy_before: boolean;
    };
    return { disruption_s, passes: healthy_before && recovered && disruption_s <= LIMIT_S };
  }

  test('a fault time anywhere in a healthy log finds no outage', () => {
    for (const seed of SEEDS)
      assert.deepEqual(
        measure({ seed, faultS: 70 + 36.6 * seed }),
        { disruption_s: 0, passes: true },
        `seed ${seed}`,
      );
  });

  test('more normal traffic changes no verdict', () => {
    for (const endS of [180, 300, 700])
      assert.deepEqual(
        [4, 14].map((outageS) => measure({ endS, outageS }).passes),
        [true, false],
        `until ${endS} s`,
      );
  });

  test('a longer or deeper outage never turns a failure into a pass', () => {
    const grid = [4, 14, 90].flatMap((outageS) =>
      [0.025, 0.3, 1].map((depth) => ({ outageS, depth, ...measure({ outageS, depth }) })),
    );
    for (const failed of grid.filter(({ passes }) => !passes))
      assert.deepEqual(
        grid.filter(
          ({ outageS, depth, passes }) => passes && outageS >= failed.outageS && depth >= failed.depth,
        ),
        [],
      );
    assert.deepEqual(
      grid.filter(({ outageS, passes }) => outageS === 90 && passes),
      [],
    );
  });
});
