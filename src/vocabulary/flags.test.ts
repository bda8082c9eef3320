import assert from 'node:assert/strict';
import { test } from 'vitest';
import { isDisturbed } from './flags.js';

test('the sampling error under a CPU limit with a short period is no disturbance', () => {
  const run = { workload: 'slices', fault: 'cpu-limit', target_role: 'leader', other_cpu_fraction: 0.09 };
  const others = [{ other_cpu_fraction: 0.15 }, { workload: 'registers' }, { fault: 'memory-limit' }];
  assert.equal(isDisturbed(run), false);
  assert.ok(others.every((change) => isDisturbed({ ...run, ...change })));
});

test('the CPU time of the server behind disks on FUSE is no disturbance, in a baseline too', () => {
  const isFlagged = (file_system: string, other_cpu_fraction: number) =>
    isDisturbed({ fault: 'none', file_system, other_cpu_fraction });
  assert.deepEqual([isFlagged('ext4-on-fuse', 0.07), isFlagged('ext4-on-fuse', 0.13)], [false, true]);
  assert.equal(isFlagged('ext4', 0.07), true);
});
