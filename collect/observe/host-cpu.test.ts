import assert from 'node:assert/strict';
import { test } from 'vitest';
import { otherCpuShare } from './host-cpu.js';

test('CPU time of the host that the experiment has not used was used by other programs', () => {
  const before = { usedNs: 100, totalNs: 1000 };
  const after = { usedNs: 500, totalNs: 2000 };
  assert.equal(otherCpuShare(before, after, 300), 0.1);
  assert.equal(otherCpuShare(before, after, 450), -0.05, 'clocks of different grain may explain too much');
});
