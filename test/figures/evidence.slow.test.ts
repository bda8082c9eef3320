import assert from 'node:assert/strict';
import { test } from 'vitest';
import evidence from '../../src/figures/diagnostics/evidence.js';
import { captionsOf } from '../../src/figures/parts/figure.js';
import type { RunDetails } from '../../src/results/runs/run.js';
import { openSynthetic } from '../helpers/data/synthetic-dataset.js';

test('a run with time before its fault is preferred, because it shows what the fault changed', async (context) => {
  const data = await openSynthetic(context, {
    operations: 4_000,
    keep: ({ scenario, trial }) => trial === 1 && ['slow-cpu-follower', 'memory-follower'].includes(scenario),
    change: (plan) => (plan.scenario === 'memory-follower' ? { ...plan, inject_at_s: 10 } : plan),
  });
  const { run } = (await evidence.query(data, {})) as { run: RunDetails };
  assert.equal(run.scenario, 'memory-follower');
});

test('a run that never reached its limit is no example of it', async (context) => {
  const data = await openSynthetic(context, {
    operations: 4_000,
    keep: ({ scenario, trial }) => trial === 1 && ['slow-cpu-follower', 'memory-follower'].includes(scenario),
    change: (plan) =>
      plan.scenario === 'memory-follower' ? { ...plan, inject_at_s: 10, fault_confirmed: false } : plan,
  });
  assert.equal(((await evidence.query(data, {})) as { run: RunDetails }).run.scenario, 'slow-cpu-follower');
});

test('a late crash is preferred to a fault from the start', async (context) => {
  const data = await openSynthetic(context, {
    operations: 4_000,
    keep: ({ scenario, trial }) => trial === 1 && ['slow-cpu-follower', 'crash-follower'].includes(scenario),
  });
  assert.equal(((await evidence.query(data, {})) as { run: RunDetails }).run.fault, 'crash');
});

test('no line of memory bridges the time in which a node was down', () => {
  const sample = (time_s: number, cpu_cores: number | null) => ({
    node: 'raft1',
    time_s,
    cpu_cores,
    throttled: 0,
    memory_bytes: 2 ** 20,
  });
  const run = {
    fault: 'crash',
    target_role: 'leader',
    target_node: 'raft1',
    severity: null,
    duration_s: 10,
    marks: [],
  };
  const spec = evidence.spec({
    run,
    use: [sample(0, null), sample(1, 0.5), sample(8, null), sample(9, 0.5)],
  });
  assert.deepEqual(
    JSON.stringify(spec)
      .match(/(?<="memory":)\w+/g)!
      .slice(0, 4),
    ['1', '1', 'null', '1'],
  );
});

test('nodes with a single sample each are drawn as points', () => {
  const run = {
    fault: 'crash',
    target_role: 'leader',
    target_node: 'raft1',
    duration_s: 40,
    marks: [],
  } as unknown as RunDetails;
  const hasPoints = (...times: number[]) => {
    const use = times.map((time_s) => ({
      node: 'raft1',
      time_s,
      cpu_cores: 0.1,
      throttled: 0,
      memory_bytes: 1,
    }));
    return JSON.stringify(evidence.spec({ run, use, evidence: [] })).includes('"point":true');
  };
  assert.deepEqual([hasPoints(30), hasPoints(10, 20)], [true, false]);
});

test('only the long caption names the run', async (context) => {
  const data = await openSynthetic(context, {
    operations: 4_000,
    keep: ({ scenario, trial }) => trial === 1 && scenario === 'crash-follower',
  });
  const { short, long } = captionsOf(evidence, await evidence.query(data, {}));
  assert.doesNotMatch(short, /crash-follower|raft\d/);
  assert.match(long, /Run: \S*crash-follower/);
});
