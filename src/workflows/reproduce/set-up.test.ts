import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { MachineFacts, Runtime } from '../../../collect/model/runtime.js';
import { addSwapIfNeeded, findPossible } from './set-up.js';

test('a fault that the machine cannot inject is left out with the reason', async () => {
  const runtime = {
    name: 'compose',
    whyUnavailable: async (capability) => (capability === 'disk-limit' ? 'no controller io' : undefined),
  } as Runtime;
  const { faults, leftOut } = await findPossible(
    { scenarios: [], faults: ['disk-throttle', 'pause'] },
    runtime,
  );
  assert.deepEqual([faults, leftOut], [['pause'], ['disk-throttle: no controller io']]);
});

test('if Docker’s virtual machine has no swap, memory limits are left out, and no swap is made here', async () => {
  const remoteMachines = [{ role: 'docker-vm', columns: { host_swap_bytes: 0 } } as MachineFacts];
  const setup = await addSwapIfNeeded({ scenarios: [], faults: ['memory-limit', 'pause'], remoteMachines });
  assert.deepEqual([setup.possible.faults, setup.hasAddedSwap], [['pause'], undefined]);
  assert.match(setup.swapNotice ?? '', /Docker Desktop.*Colima/);
});
