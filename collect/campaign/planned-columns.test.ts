import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { planCampaign } from '../planning/plan.js';
import { loadScenario } from '../reading/read-scenario.js';
import { describeStack } from '../stacks/describe.js';
import type { Campaign } from './campaign.js';
import { plannedColumns } from './planned-columns.js';

test('a stack may allow lost writes in a power cut alone', async (t) => {
  const file = join(temporaryFolder(t), 'mine.ts');
  writeFileSync(
    file,
    `export default { nodes: ['db'], mayLoseWrites: ['power-cut'], connect() {}, leader() {} }`,
  );
  const { description } = await describeStack(file);
  const scenarios = ['lost-leader/killed', 'all-nodes/power-cut', 'all-nodes/all-killed'].map((name) =>
    loadScenario(name),
  );
  const runs = planCampaign({
    scenarios,
    releases: ['mine'],
    stacks: [description],
    trials: 1,
    durationS: 1,
    seed: 1,
  });
  const allowed = runs.map((run) => [run.scenario, plannedColumns(run, {} as Campaign).may_lose_writes]);
  assert.deepEqual(Object.fromEntries(allowed), { killed: false, 'power-cut': true, 'all-killed': false });
});
