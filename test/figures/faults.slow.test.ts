import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { figures } from '../../src/figures/index.js';
import { openSynthetic, type Plan } from '../helpers/data/synthetic-dataset.js';

const FIVE = ['baseline', 'leader-throughput', 'leader-latency', 'follower-throughput', 'follower-latency'];
const FAULTS = ['crash-leader', 'crash-follower', 'memory-leader', 'memory-follower'];

/** Returns the specs of the five main figures, after renaming the scenarios. */
async function plots(context: TestContext, nameOf: (scenario: string) => string): Promise<object[]> {
  const data = await openSynthetic(context, {
    operations: 8_000,
    keep: ({ scenario, workers }: Plan) =>
      FAULTS.includes(scenario) || (scenario === 'baseline' && [1, 9].includes(workers)),
    change: (plan) => ({ ...plan, scenario: nameOf(plan.scenario) }),
  });
  return Promise.all(
    FIVE.map(async (name) => {
      const figure = figures.find((one) => one.name === name)!;
      return figure.spec(await figure.query(data, {}));
    }),
  );
}

test('one scenario with two targets gives the same figures as two scenarios', async (context) => {
  const two = await plots(context, (scenario) => scenario);
  const one = await plots(context, (scenario) => scenario.replace(/-(leader|follower)$/, ''));
  assert.deepEqual(one, two);
  const rows = JSON.stringify(one.slice(1));
  for (const label of ['Host failure', 'Memory limit.{2}50 MB']) assert.match(rows, new RegExp(label));
});
