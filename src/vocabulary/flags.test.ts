import assert from 'node:assert/strict';
import { test } from 'vitest';
import { isDisturbed } from './flags.js';

test('the sampling error under a CPU limit with a short period is no disturbance', () => {
  const run = { workload: 'slices', fault: 'cpu-limit', target_role: 'leader', other_cpu_fraction: 0.09 };
  const others = [{ other_cpu_fraction: 0.15 }, { workload: 'registers' }, { fault: 'memory-limit' }];
  assert.equal(isDisturbed(run), false);
  assert.ok(others.every((change) => isDisturbed({ ...run, ...change })));
});
