import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { openTotals } from '../../../test/helpers/figures/five-plots.js';
import { peakComparisons } from './peaks.js';

const HEADER = 'fault,target_role,offered_per_s,throughput_per_s';
const BASELINE = ['none,,500,500', 'none,,1000,900', 'none,,2000,800'];

async function peaksOf(context: TestContext, ...lines: string[]) {
  const comparisons = await peakComparisons(await openTotals(context, lines.join('\n')));
  return comparisons.map(({ peak, ratio, unsaturated }) => [
    peak.target_role,
    ratio.value,
    unsaturated.length === 0,
  ]);
}

test('the highest throughput of each role is divided by the highest without a fault', async (t) => {
  const follower = ['crash,follower,450,450', 'crash,follower,900,720', 'crash,follower,1800,600'];
  const leader = ['crash,leader,500,450', 'crash,leader,900,400'];
  assert.deepEqual(await peaksOf(t, HEADER, ...BASELINE, ...follower, ...leader), [
    ['follower', 0.8, true],
    ['leader', 0.5, true],
  ]);
});

test('a curve that serves its highest load is not saturated', async (t) => {
  const crash = ['crash,follower,225,225', 'crash,follower,450,450'];
  assert.deepEqual(await peaksOf(t, HEADER, ...BASELINE, ...crash), [['follower', 0.5, false]]);
});

test('a closed loop is saturated once more workers add little', async (t) => {
  const header = 'fault,target_role,workers,throughput_per_s';
  const baseline = ['none,,5,195', 'none,,10,200'];
  assert.deepEqual(await peaksOf(t, header, ...baseline, 'crash,follower,4,80', 'crash,follower,8,150'), [
    ['follower', 0.75, false],
  ]);
  assert.deepEqual(await peaksOf(t, header, ...baseline, 'crash,follower,4,145', 'crash,follower,8,150'), [
    ['follower', 0.75, true],
  ]);
});

test('a closed loop that still grows is compared if it has as many workers as the baseline', async (t) => {
  const rows = ['none,,1,100', 'none,,8,990', 'none,,64,1000', 'crash,follower,2,5', 'crash,follower,128,50'];
  assert.deepEqual(await peaksOf(t, 'fault,target_role,workers,throughput_per_s', ...rows), [
    ['follower', 0.05, true],
  ]);
});

test.for([
  ['each load has a baseline', [...BASELINE, 'crash,follower,500,400', 'crash,follower,1000,450']],
  [
    'two loads have a baseline',
    [...BASELINE, 'crash,follower,500,50', 'crash,follower,1000,90', 'crash,follower,9000,890'],
  ],
  ['the fault has a single load', [...BASELINE, 'crash,follower,450,400']],
  ['the baseline has a single load', ['none,,500,500', 'crash,follower,450,400', 'crash,follower,900,450']],
] as const)('no peaks are compared if %s', async ([, rows], t) => {
  assert.deepEqual(await peaksOf(t, HEADER, ...rows), []);
});

test('a curve is not compared with that of another system, or of other parameters', async (t) => {
  const rows = [
    ...['A,10,none,500,500', 'A,10,none,1000,900'],
    ...['A,20,crash,450,400', 'A,20,crash,900,450'],
    ...['B,10,crash,450,400', 'B,10,crash,900,450'],
  ];
  assert.deepEqual(await peaksOf(t, 'database,keys,fault,offered_per_s,throughput_per_s', ...rows), []);
});
