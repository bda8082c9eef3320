import assert from 'node:assert/strict';
import { test } from 'vitest';
import { nodeNamed } from '../model/node.js';
import cpuLimit from './cpu-limit.js';
import type { FaultContext } from './parts/fault.js';

const node = nodeNamed('raft1');

/** Prepares a limit for a node that is throttled for half of the time, with or without the limit. */
function prepare(severity: number, cpuBudget?: number) {
  let nowNs = 0n;
  const cluster = {
    cpuBudget,
    async limitCpu() {},
    async usage() {
      nowNs += 1000n;
      return [{ node: node.name, time_ns: nowNs, cpu_throttled_ns: nowNs / 2n }];
    },
  };
  return cpuLimit.prepare({ cluster, severity } as unknown as FaultContext);
}

test.for([
  [0.45, true],
  [undefined, false],
] as const)(
  'with the budget %s, a node that is throttled after the lift has recovered: %s',
  async ([budget, expected]) => {
    const limit = await prepare(0.1, budget);
    await limit.inject(node);
    assert.equal(await limit.hasEnded(node), false);
    await limit.lift(node);
    assert.equal(await limit.hasEnded(node), expected);
  },
);

test('a limit that is not below the budget is not injected', async () => {
  await assert.rejects(prepare(0.45, 0.45), /cpu-limit of 0.45 .* nodes\.cpus: 0.45/);
});
