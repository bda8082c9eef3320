import assert from 'node:assert/strict';
import { test } from 'vitest';
import { hostCpu, otherCpuFractionBetween, TICK_NS } from './host-cpu.js';

test('CPU time of the host that the experiment has not used was used by other programs', () => {
  const before = { usedNs: 100, totalNs: 1000 };
  const after = { usedNs: 500, totalNs: 2000 };
  assert.equal(otherCpuFractionBetween(before, after, 300), 0.1);
  assert.equal(
    otherCpuFractionBetween(before, after, 450),
    -0.05,
    'clocks of different grain may explain too much',
  );
});

const otherPercent = (ticks: string, ownTicks: number) =>
  Math.round(
    100 *
      Number(
        otherCpuFractionBetween(
          hostCpu('cpu  0 0 0 0 0 0 0 0'),
          hostCpu(`cpu  ${ticks} 0 0`),
          ownTicks * TICK_NS,
        ),
      ),
  );

test('the time that a hypervisor takes for the run’s disk writes is not that of other programs', () => {
  // 2.5 s of etcd's writes on an otherwise idle virtual machine
  assert.equal(otherPercent('185 0 135 61 31 0 52 32', 367), 1);
});

test('stolen time without disk writes, and a busy program beside them, still count', () => {
  assert.equal(otherPercent('300 0 0 100 0 0 0 100', 300), 20);
  assert.equal(otherPercent('400 0 0 0 100 0 0 0', 300), 20);
});
