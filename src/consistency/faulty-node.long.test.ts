import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { proxiedRuntime } from '../../test/helpers/clusters/node-proxy.js';
import { runScenarios } from '../../test/helpers/clusters/run-scenarios.js';
import { type CheckedRun, checkDataset } from './check-dataset.js';
import { MAX_WITNESS_SIZE } from './verdict.js';

for (const [workload, mix] of [
  ['registers', { read: 0.5, write: 0.5 }],
  ['lists', { append: 0.4, 'read-list': 0.4, txn: 0.2 }],
] as const) {
  const scenario = {
    title: 'A node that answers from its own copy',
    question: 'Is it found?',
    workload,
    workers: 4,
    client: { rate: 120, keys: 4, mix },
  };

  test(`${workload}: nodes behind proxies that change nothing are valid`, async (context) => {
    const { verdict, reason } = await judged(context, scenario, false);
    assert.equal(verdict, 'valid', reason ?? '');
  });

  test(`${workload}: a node that answers some reads from an old copy is found`, async (context) => {
    const { verdict, model, reason, witness } = await judged(context, scenario, true);
    assert.equal(verdict, 'invalid');
    assert.equal(model, 'serializability');
    assert.match(reason!, /stale read/);
    assert.ok(witness.length > 1 && witness.length <= MAX_WITNESS_SIZE, `${witness.length} operations`);
    assert.ok(witness.some(({ node, op }) => node === 'raft1' && op.startsWith('read')));
  });
}

async function judged(
  context: TestContext,
  scenario: Readonly<Record<string, unknown>>,
  isBehind: boolean,
): Promise<CheckedRun> {
  const folder = await mkdtemp(join(tmpdir(), 'faulty-node-'));
  context.onTestFinished(() => rm(folder, { recursive: true }));
  const [played] = await runScenarios(folder, proxiedRuntime(isBehind), [{ scenario, durationS: 6 }]);
  for await (const checked of checkDataset(played!.data)) return checked;
  assert.fail('there is no run');
}
