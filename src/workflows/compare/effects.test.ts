import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertFits } from '../../tools/testing/text-boxes.js';
import { compareEffects } from './effects.js';
import { formatReplication } from './format-replication.js';
import { judge, type Point } from './judge.js';
import { comparisonOverview } from './overview.js';

/** Each number is the throughput of a trial, in percent of its baseline. B's machine is twice as fast. */
function judged(a: readonly number[], b: readonly number[]) {
  const pointsOf = (side: string, percentages: readonly number[], speed: number) =>
    percentages.flatMap((percent, trial) => {
      const run = { side, condition: 'Delay', kind: 'read', block: `${side}${trial}` };
      return [
        { ...run, served: speed * percent },
        { ...run, served: speed * 100, isBaseline: true },
      ];
    });
  return judge([...pointsOf('A', a, 1), ...pointsOf('B', b, 2)] as Point[], 0.1);
}

const around = (percent: number, spread = 1) => [percent - spread, percent, percent + spread];

test.for([
  [around(47), around(33), 'recurs', 'The findings replicate'],
  [around(10), around(70), 'other size', 'The findings do not replicate'],
  [around(50), around(100), 'only in A', 'The findings do not replicate'],
  [around(50), around(150), 'only in A', 'The findings do not replicate'],
  [around(100), around(50), 'only in B', 'The findings do not replicate'],
  [around(50), around(50, 30), 'too noisy', 'Inconclusive'],
  [around(50), [50], 'too noisy', 'Inconclusive'],
  [around(100), around(101), 'agrees', 'Inconclusive'],
  [around(93), around(107), 'differs', 'Inconclusive'],
  [around(100), around(100, 20), 'too noisy', 'Inconclusive'],
] as const)('trials of %j against %j: %s', ([a, b, outcome, conclusion]) => {
  const judgements = judged(a, b);
  assert.equal(compareEffects(judgements, 0.1)[0]?.outcome, outcome);
  const text = formatReplication({ judgements, baselines: [], failures: [], margin: 0.1 });
  assert.equal(text.split(':')[0], conclusion);
});

test('a study whose system fails more often does not replicate', () => {
  const runs = (failed: number) => ({ failed, runs: 7, toolkit: 0 });
  const failures = [{ condition: 'Delay', kinds: [], a: runs(0), b: runs(4), verdict: 'worse' } as const];
  const text = formatReplication({
    judgements: judged(around(50), around(50)),
    baselines: [],
    failures,
    margin: 0.1,
  });
  assert.match(text, /^The findings do not replicate: the system fails more often/);
});

test('the difference of two ratios has the interval of a t-test', () => {
  // t(0.975, 4) = 2.776, and the standard error is √(2/3) points
  const { low, high } = compareEffects(judged(around(47), around(33)), 0.1)[0]?.difference ?? {};
  assert.deepEqual([low?.toFixed(4), high?.toFixed(4)], ['-0.1627', '-0.1173']);
});

test('the overview has room for many rows and long names', async () => {
  const effects = compareEffects(judged(around(47), around(300, 200)), 0.1).flatMap((effect) =>
    Array.from({ length: 60 }, (_, i) => ({
      ...effect,
      role: 'leader' as const,
      condition: `A backup of ${i} tables to another region`,
    })),
  );
  const names = ['ours', 'a-long-name-'.repeat(8)].map((name) => ({ name, trials: '3 trials' }));
  await assertFits(comparisonOverview(effects, names), effects, 'column');
});
