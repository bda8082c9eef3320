import assert from 'node:assert/strict';
import { test } from 'vitest';
import { cpusByCore } from './cores.js';

const machine = (allowed: string, siblings: string[]) => (path: string) =>
  path.endsWith('status') ? `Cpus_allowed_list:\t${allowed}\n` : siblings[Number(/cpu(\d+)/.exec(path)?.[1])];

test('CPUs of different physical cores come before their hyperthreads', () => {
  assert.deepEqual(cpusByCore(machine('0-3', ['0-1', '0-1', '2-3', '2-3'])), [0, 2, 1, 3]);
  assert.deepEqual(cpusByCore(machine('0-3', ['0,2', '1,3', '0,2', '1,3'])), [0, 1, 2, 3]);
});

test('CPUs that are forbidden or offline are left out', () => {
  assert.deepEqual(cpusByCore(machine('1,3-63', ['0-1', '0-1', '2-3', '2-3'])), [1, 3]);
});

test('without a topology, each CPU counts as a core', () => {
  assert.deepEqual(cpusByCore(machine('4-5', [])), [4, 5]);
});
