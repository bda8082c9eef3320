import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { campaignPaths } from '../../../collect/campaign/campaign.js';
import { CAPTURE } from '../../../collect/capture/format.js';
import { planCampaign } from '../../../collect/planning/plan.js';
import { parseScenario } from '../../../collect/reading/read-scenario.js';
import { temporaryFolder } from '../data/made-up-runs.js';
import { fakeMachine } from '../fakes/fake-machine.js';
import type { Script } from '../fakes/scripted-cluster.js';
import { ScriptedRuntime } from '../fakes/scripted-runtime.js';
import { runStrictCampaign } from './strict-campaign.js';

const PAUSE = {
  title: 'A pause',
  question: 'Does it take effect?',
  workload: 'kvreadwrite',
  workers: 2,
  driver: 'follower',
  fault: { kind: 'pause', target: 'leader', inject_at: 2, lift_at: 4 },
};

const works: Script = {};
const stepsClock: Script = { at: [[5000, (cluster) => cluster.clock.shiftWallClock(70)]] };
const hasNoEffect: Script = { effective: false };
const throws: Script = { failing: { freeze: new Error('the freezer is busy') } };

test.for([
  ['a fault without effect is not repeated', [hasNoEffect, works], [null, false, 1]],
  ['an injector that throws is not repeated', [throws, works], ['inject_failed', false, 1]],
  ['a run is repeated after a clock step', [stepsClock, works], [null, true, 2]],
  ['a clock that keeps stepping fails the run', [stepsClock], ['clock_stepped', true, 3]],
] as const)('%s', async ([, scripts, expected], context) => {
  const folder = temporaryFolder(context);
  const scenarios = [parseScenario(JSON.stringify(PAUSE), 'pause.yml')];
  const runs = planCampaign({ scenarios, releases: ['trixie'], trials: 1, durationS: 10, seed: 1 });
  const campaign = { name: 'test', seed: 1, created_at: '', runtime: 'process', runs } as const;
  const runtime = new ScriptedRuntime(scripts);
  const options = { runtime, machine: fakeMachine(), run: { surroundings: runtime.surroundings } };

  await runtime.clock.advanceUntilDone(runStrictCampaign(campaign, folder, options));

  const manifest = join(campaignPaths(folder).captures, runs[0]!.run_id, CAPTURE.manifest);
  const { run } = JSON.parse(readFileSync(manifest, 'utf8'));
  assert.deepEqual([run.failure, run.fault_confirmed, runtime.clusters.length], expected);
});
