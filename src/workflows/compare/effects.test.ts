import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertFits } from '../../../test/helpers/figures/text-boxes.js';
import { compareEffects } from './effects.js';
import { formatReplication } from './format-replication.js';
import { type Judgement, judge } from './judge.js';
import type { Point } from './measures.js';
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

const report = (judgements: Judgement[], unmeasured = { effects: 0, outages: 0 }) =>
  formatReplication({
    judgements,
    baselines: [],
    failures: [],
    margin: 0.1,
    unmeasured,
    isOneMachine: false,
    hasCheckedWrites: false,
  });

test.for([
  [around(47), around(33), 'recurs'],
  [around(150), around(160), 'recurs'],
  [around(10), around(70), 'other size'],
  [around(10, 0.1), around(4, 0.1), 'other size'],
  [around(48), around(80), 'other size'],
  [around(60), [2, 5, 20], 'other size'],
  [around(50), around(100), 'only in A'],
  [around(50), around(150), 'reversed'],
  [around(50), around(50, 15), 'too noisy'],
  [around(20), around(20, 8), 'too noisy'],
  [around(80), around(80, 7), 'too noisy'],
  [around(50), [50], 'too noisy'],
] as const)('a large effect of %j against %j: %s', ([a, b, outcome]) => {
  const judgements = judged(a, b);
  assert.equal(compareEffects(judgements, 0.1)[0]?.outcome, outcome);
  const counts = { recurs: '1 recurs, 0 differ, 0 too noisy', 'too noisy': '0 recur, 0 differ, 1 too noisy' };
  const expected =
    outcome === 'recurs' || outcome === 'too noisy' ? counts[outcome] : '0 recur, 1 differs, 0 too noisy';
  const text = report(judgements);
  assert.equal(text.split('\n')[0], `Of A's 1 large effect on throughput: ${expected}, 0 not measured.`);
  assert.match(text, new RegExp(`^Delay +reads .* ${outcome}$`, 'm'));
  assert.equal(text.includes('replicate'), outcome === 'recurs');
});

test.for([
  [around(100), around(101), 'agrees', true],
  [around(100), around(100, 20), 'too noisy', true],
  [around(100), around(50), 'only in B', false],
  [around(100), [1, 50, 50], 'may be new', false],
] as const)('beside an effect that recurs, %j against %j: %s', ([a, b, outcome, replicates]) => {
  const text = report([...judged(around(50), around(50)), ...judged(a, b)]);
  assert.ok(text.includes(`Where A has no large effect: 1 ${outcome}.`), text);
  assert.equal(text.includes('The findings replicate.'), replicates);
});

test('nothing replicates without a large effect, or if B did not measure an effect or an outage', () => {
  const recurring = judged(around(50), around(50));
  const withoutEffects = report(recurring, { effects: 3, outages: 0 });
  const withoutOutage = report(recurring, { effects: 0, outages: 1 });
  assert.match(withoutEffects, /^Of A's 4 large effects on throughput: 1 recurs, .* 3 not measured/);
  assert.match(withoutOutage, /^Outages: 1 not measured/m);
  assert.doesNotMatch(withoutEffects + withoutOutage + report(judged(around(99), around(99))), /replicate/);
});

test('the report lists the largest differences first, and only twelve effects that recur', () => {
  const text = report(Array.from({ length: 14 }, (_, i) => judged(around(40), around(41 + i))).flat());
  assert.match(text, /Not listed: 2 recurring effects/);
  assert.match(text, /Over 14 ratios.*\+14 \(\+12 to \+16\).*\+13 .*\+12 /s);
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
