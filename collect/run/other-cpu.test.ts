import assert from 'node:assert/strict';
import { test } from 'vitest';
import { measureOtherCpu } from './other-cpu.js';

/** A run that uses a tenth of the host, beside another run and no other program. */
async function shareBeside(share: number) {
  let totalNs = 0;
  const own = { cpuNs: async () => totalNs / 10 };
  const other = { usedNs: 0 };
  const host = { hostCpu: () => ({ totalNs, usedNs: totalNs / 10 + other.usedNs }), ownCpuNs: () => 0 };
  const meter = measureOtherCpu(host as never, {} as never, own as never, [], new Set([own, other]) as never);
  meter.read();
  await new Promise(setImmediate);
  [totalNs, other.usedNs] = [1000, 1000 * share];
  meter.read();
  return meter.shareOfOtherPrograms();
}

test('a run beside this one only counts as another program if the host is busy', async () => {
  assert.deepEqual([await shareBeside(0.5), await shareBeside(0.8)], [0, 0.8]);
});
