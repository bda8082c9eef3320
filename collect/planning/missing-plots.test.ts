import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertEachTells } from '../../test/helpers/facts.js';
import { loadScenario } from '../reading/read-scenario.js';
import { missingPlots } from './missing-plots.js';
import { planCampaign } from './plan.js';

const plan = (...names: string[]) =>
  planCampaign({
    scenarios: names.map((one) => loadScenario(one)),
    releases: ['trixie'],
    trials: 1,
    durationS: 20,
    seed: 1,
  });

test('a plan lists the figures that will be missing, and what to add', () => {
  assert.deepEqual(missingPlots(plan('baseline', 'capacity', 'crash-leader', 'cpu-limit-follower')), []);
  assertEachTells(
    missingPlots(plan('baseline', 'crash-leader')),
    ['baseline', 'two loads', 'capacity'],
    ['follower-throughput', 'follower-latency', 'fault on a follower'],
  );
  assertEachTells(missingPlots(plan('capacity', 'crash-leader', 'cpu-limit-follower')), [
    'follower-throughput',
    'follower-latency',
    'no fault',
  ]);
});

test('a fault that takes the leader away needs no baseline, and hits all nodes or one', () => {
  assert.deepEqual(missingPlots(plan('baseline', 'capacity', 'power-cut', 'flapping-cut-follower')), []);
});

test('a baseline is as long as the longest run that is compared with it', () => {
  const lengthOf = (...names: string[]) =>
    plan(...names).find(({ scenario }) => scenario === 'baseline')!.durationS;
  const [fault] = plan('crash-while-follower-away').filter(({ faults }) => faults.length > 0);
  assert.ok(fault!.durationS > lengthOf('baseline'));
  assert.equal(lengthOf('baseline', 'crash-while-follower-away'), fault!.durationS);
});
