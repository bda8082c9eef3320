import assert from 'node:assert/strict';
import { test } from 'vitest';
import { canEndCampaign, confidenceLevelOf, createUntil } from '../../collect/planning/until.js';
import { createRandom, shuffled } from '../../src/common/random.js';
import { type BlockValue, halfWidth, ratioOfMeans } from '../../src/results/performance/ratio.js';
import { drawNormals } from '../helpers/data/normals.js';

type Run = BlockValue & { configuration: string };

const TRUTH: Record<string, number> = { base: 1, a: 0.7, b: 0.9, c: 1 };

test('looked at after every block, and ended when sure enough, 95 of 100 intervals still hold the truth', () => {
  const until = createUntil(0.1, 3, 12);
  const random = createRandom(9);
  const rounds = 400;
  let [atLook, printed, blocks, early] = [0, 0, 0, 0];
  for (let i = 0; i < rounds; i++) {
    const runs: Run[] = [];
    for (let block = 1; ; block++) {
      runs.push(...blockOfRuns(random, block));
      const runsOf = (name: string) => runs.filter(({ configuration }) => configuration === name);
      const ratios = ['a', 'b', 'c'].map((name) => ratioOfMeans(runsOf(name), runsOf('base')));
      const widths = ratios.map((ratio) => halfWidth(ratio, confidenceLevelOf(until)));
      if (!canEndCampaign(until, block, widths)) continue;
      const error = Math.abs(ratios[0]!.value - TRUTH['a']!);
      atLook += error <= widths[0]! ? 1 : 0;
      printed += error <= halfWidth(ratios[0]!)! ? 1 : 0;
      blocks += block;
      early += block < until.most ? 1 : 0;
      break;
    }
  }
  const of100 = (n: number) => (100 * n) / rounds;
  const words = `${of100(atLook)} of 100 at the look, ${of100(printed)} as printed, after ${blocks / rounds} blocks`;
  assert.ok(early > rounds / 2, `most end early: ${early} of ${rounds}`);
  assert.ok(of100(atLook) >= 95, words);
  assert.ok(of100(printed) >= 92, words);
  console.log(words);
});

/** A block in shuffled order: the machine drifts between and within blocks, and runs scatter by 6 %. */
function blockOfRuns(random: () => number, block: number): Run[] {
  const [drift, slope] = drawNormals(random, 2, 0, 0.1);
  const names = shuffled([...Object.keys(TRUTH), 'base'], random);
  return names.map((configuration, position) => {
    const [scatter] = drawNormals(random, 1, 0, 0.06);
    const value = TRUTH[configuration]! * Math.exp(drift! + slope! * (position / names.length) + scatter!);
    return { configuration, block: String(block), value };
  });
}
