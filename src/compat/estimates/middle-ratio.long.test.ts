import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom } from '../../common/random.js';
import { drawNormals } from '../../tools/testing/normals.js';
import { fitBlocks } from './block-model.js';

const ROUNDS = 4000;
const SCATTER = 0.1;
const FAILING = 0.2;
/** The median of the ratios of single blocks: three in eight of those that are not 0 are below it. */
const TRUTH = 0.4 * Math.exp(-0.3186 * Math.SQRT2 * SCATTER);

for (const blocks of [3, 5, 6, 10, 20])
  test(`if one run in five measures 0, at least 90 of 100 intervals from ${blocks} blocks contain the truth`, () => {
    const random = createRandom(blocks);
    let [held, known] = [0, 0];
    for (let i = 0; i < ROUNDS; i++) {
      const runs = Array.from({ length: blocks }, (_, block) => {
        const [drift, a, b] = drawNormals(random, 3, 0, 1) as unknown as [number, number, number];
        const machine = Math.exp(0.25 * drift);
        const fails = random() < FAILING;
        return [
          ['a', fails ? 0 : 0.4 * machine * Math.exp(SCATTER * a)] as const,
          ['b', machine * Math.exp(SCATTER * b)] as const,
        ].map(([configuration, value]) => ({ configuration, value, block: `${block}`, otherCpu: null }));
      }).flat();
      const { low, high } = fitBlocks(runs).ratio('a', 'b');
      if (low === null) continue; // from too few blocks, of which one measured 0
      known++;
      held += low <= TRUTH && high! >= TRUTH ? 1 : 0;
    }
    const share = (100 * held) / known;
    assert.ok(known > ROUNDS / 4 && share >= 90, `${share.toFixed(1)} of 100`);
  });
