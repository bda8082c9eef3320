import assert from 'node:assert/strict';
import { test } from 'vitest';
import { type Node, nodeNamed } from '../model/node.js';
import { prepareFault } from './faults.js';

test('a CPU limit holds on its target during a slice, and is lifted after it, even after an error', async () => {
  const limits: Record<string, number | null> = {};
  const cluster = {
    usage: async () => [],
    async limitCpu({ name }: Node, cpus: number | null) {
      limits[name] = cpus;
    },
  };
  const fault = await prepareFault(
    { kind: 'cpu-limit', role: 'follower', share: 0.25 },
    { cluster: cluster as never, target: nodeNamed('b'), severity: 0.1, release: 'trixie' },
  );
  assert.deepEqual(limits, {});
  assert.deepEqual(await fault.during(async () => ({ ...limits })), { b: 0.1 });
  assert.deepEqual(limits, { b: null });
  await assert.rejects(fault.during(() => Promise.reject(new Error('the load ended'))));
  assert.deepEqual(limits, { b: null });
});
