import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { mustChooseCpuBudget, setCpuBudget } from '../../../collect/campaign/cpu-budget.js';
import { subjectsOf } from '../../../collect/campaign/subjects.js';
import { systemOf } from '../../../collect/model/system.js';
import { type CpuUse, settingsOf } from '../../../collect/study/configurations.js';
import { storedFileOf } from '../../../collect/study/cpu-budget.js';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { draftCampaign } from '../measure.js';
import { planReproduction } from './plan.js';
import type { PlanOptions } from './plan-types.js';

const folder = temporaryFolder(afterFile);
const IDLE = { nodes: 0.5, others: 0.1 };
const BUSY = { nodes: 1.2, others: 0.2 };

function planOf(text: string, options: PlanOptions = {}) {
  writeFileSync(join(folder, 'mine.yml'), text);
  return planReproduction([join(folder, 'mine.yml')], options, [0, 1, 2, 3]);
}

async function campaignOf(text: string, options?: PlanOptions) {
  const plan = await planOf(text, options);
  return draftCampaign({ ...plan.campaign(plan), name: 'test', seed: 1 }, {});
}

/** @param uses one for each system and combination */
async function afterMeasuring(text: string, uses: readonly CpuUse[], whyNoLimits?: string) {
  const campaign = await campaignOf(text);
  const subjects = subjectsOf(campaign);
  const usage = new Map(subjects.map((subject, i) => [subject, { underWrites: uses[i] }]));
  const note = await setCpuBudget(campaign, usage, { whyUnavailable: async () => whyNoLimits });
  const ofStudy = subjects.map((subject) => settingsOf(systemOf(subject), subject.study));
  const budgets = [...ofStudy, ...campaign.runs].map(({ nodeSettings }) => nodeSettings?.cpus);
  return { campaign, note, budgets: [...new Set(budgets)] };
}

test.for<[string, PlanOptions, boolean]>([
  ['trials: 1', {}, true],
  ['nodes: { flush_ms: real }', {}, true],
  ['nodes: { cpus: 2 }', {}, false],
  ['kind: read', {}, false],
  ['faults: [{ kind: cpu-limit, target: leader }]', {}, false],
  ['faults: [crash, cpu-contention-pinned]', {}, false],
  ['trials: 1', { hosts: 'hosts.yml' }, false],
])('whether the study "%s" with %j chooses a budget: %s', async ([text, options, expected]) => {
  assert.equal(mustChooseCpuBudget(await campaignOf(text, options)), expected);
});

test.for<[string, CpuUse[], number | undefined]>([
  ['trials: 1', [IDLE], undefined],
  ['trials: 1', [BUSY], 0.5],
  ['nodes: 5', [BUSY], 0.3],
  ['cpus: all', [BUSY], undefined],
  ['cpus: all', [{ nodes: 3, others: 0.5 }], 1],
  ['trials: 1', [{ nodes: 1, others: 0.9 }], 0.35],
  ['nodes: { flush_ms: real }', [BUSY], undefined],
  ['nodes: { flush_ms: real }', [{ nodes: 1.7, others: 0.2 }], 0.5],
  ['systems: [dqlite, etcd]', [IDLE, BUSY], 0.5],
  ['nodes: [3, 5]', [BUSY, IDLE], 0.3],
])('in "%s" with the use %j, the nodes of all runs get %s CPU', async ([text, uses, expected]) => {
  const { budgets, note } = await afterMeasuring(text, uses);
  assert.deepEqual(budgets, [expected]);
  assert.equal(note?.match(/each node gets (\S+) CPU/)?.[1], expected?.toString());
});

test.for<[string, string | undefined, RegExp]>([
  ['faults: [cpu-limit:0.5]', undefined, /no CPU budget, because cpu-limit:0.5 is not below the 0.5/],
  ['trials: 1', 'there are no control groups', /no CPU budget, because there are no control groups/],
])('"%s" says why it gets no budget', async ([text, whyNoLimits, reason]) => {
  const { budgets, note } = await afterMeasuring(text, [BUSY], whyNoLimits);
  assert.deepEqual(budgets, [undefined]);
  assert.match(note ?? '', reason);
});

test('the stored file states the budget, and the user’s own file continues the study', async () => {
  const { campaign } = await afterMeasuring('nodes: 5', [BUSY]);
  const study = JSON.parse(JSON.stringify(campaign.study));
  assert.equal(mustChooseCpuBudget({ ...campaign, study }), false);

  const repeated = await campaignOf(storedFileOf(study) ?? '');
  assert.deepEqual(repeated.study?.design.nodes, { count: 5, voters: 5, flush_ms: 1, cpus: 0.3 });
  const plan = await planOf('{ nodes: 5, trials: 9 }');
  assert.equal(plan.campaign(plan, { study, folder: 'mine' }).study?.trials, 9);
});
