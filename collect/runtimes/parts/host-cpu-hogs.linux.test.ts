import assert from 'node:assert/strict';
import { test } from 'vitest';
import { hostCpuHogs } from './host-cpu-hogs.js';

test('if CPU hogs cannot be pinned to a core, the error quotes taskset', async () => {
  await assert.rejects(hostCpuHogs(2, 9999, null), /the CPU hogs did not start: taskset: /);
});

test('if setpriv is missing, the error names its package', async (t) => {
  const path = process.env['PATH'];
  t.onTestFinished(() => void Object.assign(process.env, { PATH: path }));
  process.env['PATH'] = '/nonexistent';
  await assert.rejects(hostCpuHogs(1, undefined, null), /setpriv is not installed .*util-linux/);
});
