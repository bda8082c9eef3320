import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { assertBudgetHolds, quotaOfProcess, specWithBudget } from '../../test/helpers/clusters/cpu-budget.js';
import { writeStackFiles } from '../../test/helpers/fakes/made-up-stack.js';
import type { ContainerDetails } from '../containers/containers.js';
import { localEngine } from '../docker/api.js';
import { listContainers, placeOfJob } from '../docker/containers.js';
import { buildImage } from '../image/build.js';
import type { RuntimeOptions } from '../model/runtime.js';
import { SERVICE_LABEL } from '../stacks/compose/labels.js';
import { describeStack } from '../stacks/describe.js';
import { composeRuntime } from './compose.js';

const CAMPAIGN = `test-budget-${process.pid}`;
const engine = localEngine();

async function startCluster(t: TestContext, release: string, options?: RuntimeOptions) {
  const runtime = composeRuntime(CAMPAIGN, () => {}, options);
  t.onTestFinished(async () => void (await runtime.removeLeftovers()));
  await runtime.prepare(release, new Set(['registers']));
  return runtime.up(specWithBudget(release));
}

async function pidOf({ name }: { name: string }): Promise<number> {
  const containers = await listContainers(engine, placeOfJob(CAMPAIGN).label);
  const container = containers.find(
    ({ Labels }) => (Labels[SERVICE_LABEL] ?? Labels['dqlite-reliability.node']) === name,
  );
  const { State } = await engine.call<ContainerDetails>('GET', `/containers/${container?.Id}/json`);
  return State.Pid;
}

test('each node of a built-in database has its CPU budget', async (t) => {
  await assertBudgetHolds(await startCluster(t, DEFAULT_RELEASE), pidOf);
});

test('the budget replaces the limits of a driver’s nodes, and leaves its other services alone', async (t) => {
  const image = await buildImage(engine, 'driver', DEFAULT_RELEASE, () => {});
  const idle = `image: '${image}', entrypoint: [sleep, infinity]`;
  const path = writeStackFiles(t, {
    'compose.yml': `
services:
  plain: { ${idle} }
  limited: { ${idle}, cpus: 0.8 }
  deployed: { ${idle}, deploy: { resources: { limits: { cpus: '0.8' } } } }
  monitor: { ${idle}, cpus: 0.8 }`,
    'memory.ts': `
const values = new Map();
export default {
  nodes: ['plain', 'limited', 'deployed'],
  connect: async () => ({
    read: async (key) => values.get(key) ?? null,
    write: async (key, value) => void values.set(key, value),
  }),
};`,
  });
  const stack = await describeStack(path('memory.ts'));
  const release = stack.description.database;
  await assertBudgetHolds(await startCluster(t, release, { stacks: { [release]: stack } }), pidOf);
  assert.equal(quotaOfProcess(await pidOf({ name: 'monitor' })), '80000 100000');
});
