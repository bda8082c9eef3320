import assert from 'node:assert/strict';
import { test } from 'vitest';
import { runsInVm } from './docker-vm.js';

test.for([
  ['Docker on Linux', 'Debian', '6.1.0', '6.1.0', false],
  ['Colima on a Mac', 'Ubuntu', '6.8.0', null, true],
  ['Colima on Linux', 'Ubuntu', '6.8.0', '6.1.0', true],
  ['Docker Desktop under WSL 2', 'Docker Desktop', '5.15-WSL2', '5.15-WSL2', true],
] as const)('the engine of %s is recognized', ([, OperatingSystem, KernelVersion, ownKernel, isVm]) => {
  assert.equal(runsInVm({ OperatingSystem, KernelVersion }, ownKernel), isVm);
});
