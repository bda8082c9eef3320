import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RunDetails } from '../results/runs/run.js';
import { openSynthetic } from '../testing/synthetic-dataset.js';
import evidence from './evidence.js';

test('a run with time before its fault is preferred, because it shows what the fault changed', async (context) => {
  const data = await openSynthetic(context, {
    operations: 4_000,
    keep: ({ scenario, trial }) => trial === 1 && ['slow-cpu-follower', 'memory-follower'].includes(scenario),
    change: (plan) => (plan.scenario === 'memory-follower' ? { ...plan, inject_at_s: 10 } : plan),
  });
  const { run } = (await evidence.query(data, {})) as { run: RunDetails };
  assert.equal(run.scenario, 'memory-follower');
});
