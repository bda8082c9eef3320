import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { proxiedRuntime } from '../../../test/helpers/clusters/node-proxy.js';
import { runScenarios } from '../../../test/helpers/clusters/run-scenarios.js';
import { candidateOf } from './candidate-of-run.js';
import { type Candidate, reduce } from './reduce.js';
import { hasConsistencyError, writeScenario } from './rerun.js';

test('a smaller campaign shows the stale reads of a faulty node again', async (context) => {
  const folder = await mkdtemp(join(tmpdir(), 'reduce-'));
  context.onTestFinished(() => rm(folder, { recursive: true }));
  const scenario = {
    ...{ title: 'A node that answers from its own copy', question: 'Is it found?', workload: 'registers' },
    ...{ workers: 4, client: { rate: 120, keys: 4 } },
    fault: { kind: 'pause', target: 'follower', inject_at: 2, lift_at: 4 },
  };
  const made = async (trial: { scenario: object; durationS: number }) =>
    (await runScenarios(folder, proxiedRuntime(true), [trial]))[0]!;
  const first = candidateOf((await made({ scenario, durationS: 8 })).run);
  assert.equal(first.scenario.faults?.length, 1);
  const run = async (trial: Candidate) => hasConsistencyError((await made(trial)).data);
  const { smallest, runCount } = await reduce(first, run, { tries: 2, maxRuns: 8 });
  assert.ok(smallest, `nothing was wrong in ${runCount} runs`);
  assert.equal(smallest.scenario.faults, undefined, 'it is not the fault that does it');
  assert.ok(smallest.durationS <= 4, `${smallest.durationS} s`);
  const text = await readFile(await writeScenario(folder, smallest), 'utf8');
  assert.match(text, new RegExp(`at_least_s: ${smallest.durationS}`));
});
