import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test, vi } from 'vitest';
import { processesWith } from '../../observe/process.js';
import { hostCpuHogs } from './host-cpu-hogs.js';

test('each CPU hog has a session of its own, which Linux weighs as much as that of a node', async (t) => {
  vi.stubEnv('HOGS_OF', String(process.pid));
  const hogs = await hostCpuHogs(3, undefined, null);
  t.onTestFinished(hogs.end);
  const pids = processesWith('HOGS_OF', String(process.pid));
  const sessionOf = (pid: number) => Number(readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')[5]);
  assert.equal(pids.length, 3);
  assert.deepEqual(pids.map(sessionOf), pids);
});

test('if CPU hogs cannot be pinned to a core, the error quotes taskset', async () => {
  await assert.rejects(hostCpuHogs(2, 9999, null), /the CPU hogs did not start: taskset: /);
});

test('if setpriv is missing, the error names its package', async (t) => {
  const path = process.env['PATH'];
  t.onTestFinished(() => void Object.assign(process.env, { PATH: path }));
  process.env['PATH'] = '/nonexistent';
  await assert.rejects(hostCpuHogs(1, undefined, null), /setpriv is not installed .*util-linux/);
});
