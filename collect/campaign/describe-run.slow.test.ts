import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertTells } from '../../test/helpers/facts.js';
import { planCampaign } from '../planning/plan.js';
import { loadScenario, scenarioNames } from '../reading/read-scenario.js';
import type { Findings } from '../run/findings.js';
import { describeRun } from './describe-run.js';

function lineOf(scenario: string, findings: Partial<Findings> = {}, release = 'trixie') {
  const options = { releases: [release], trials: 1, durationS: 60, seed: 1 };
  const run = planCampaign({ ...options, scenarios: [loadScenario(scenario)] }).at(-1)!;
  const usual = { status: 'complete', status_reason: null, fault_confirmed: true, target_node: 'raft1' };
  return describeRun(run, { ...usual, ...findings } as Findings);
}

test('a run is told in an engineer’s words', () => {
  assert.equal(lineOf('crash-leader'), 'leader raft1 killed, confirmed');
  assert.equal(lineOf('crash-leader', {}, 'etcd'), 'etcd: leader raft1 killed, confirmed');
  assertTells(lineOf('lost-leader/host-gone'), 'leader raft1', 'killed', 'host', ', confirmed');
  assert.equal(lineOf('2022/slow-cpu-follower'), 'follower raft1 limited to 0.25 CPU, confirmed');
  assert.equal(lineOf('reproduce/memory-baseline'), 'no fault, 9 workers');
  assert.match(lineOf('flapping-pause-leader'), /^leader raft1 frozen \d+ times, confirmed$/);
  assert.match(lineOf('network-loss-leader'), /^leader raft1 with packet loss, \d+ %, confirmed$/);
  assert.equal(lineOf('power-cut', { target_node: 'raft1;raft2' }), 'all nodes without power, confirmed');
});

test('a run that failed, or whose fault was not confirmed, is named with the reason', () => {
  assert.match(
    lineOf('crash-leader', { fault_confirmed: false }),
    /^leader raft1 killed, NOT CONFIRMED in crash-leader-\S+-t1: no measurement/,
  );
  assert.match(
    lineOf('crash-leader', { status: 'failed', status_reason: 'no leader' }),
    /^crash-leader-\S+-t1 FAILED: no leader$/,
  );
});

test('the line of every scenario is short, and complete', () => {
  for (const name of scenarioNames()) {
    const line = lineOf(name, {}, name === 'busy-timeout' ? 'sid' : 'trixie');
    assert.ok(line.length <= 120 && !/%s|undefined|null/.test(line), `${name}: ${line}`);
  }
});
