import { test } from 'vitest';
import { assertBudgetHolds, specWithBudget } from '../../test/helpers/clusters/cpu-budget.js';
import { hostRelease, processRuntime } from './process.js';

test('each node that runs as a process has its CPU budget', async (t) => {
  const runtime = processRuntime(`test-budget-${process.pid}`, () => {});
  const obstacle = await runtime.whyUnavailable('cpu-limit');
  t.skip(obstacle !== undefined, obstacle);
  await runtime.prepare(hostRelease(), new Set(['registers']));
  const cluster = await runtime.up(specWithBudget(hostRelease()));
  t.onTestFinished(() => cluster.down());
  await assertBudgetHolds(cluster, async (node) => {
    const shell = await cluster.traceShell(node);
    return shell.pid().finally(shell.close);
  });
});
