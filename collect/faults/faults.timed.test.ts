import assert from 'node:assert/strict';
import { test } from 'vitest';
import {
  assertConfirmedAndEnded,
  increaseOf,
  runFaults,
  timeOf,
} from '../../test/helpers/clusters/fault-trial.js';

const [memory, cpu, pause, crash, hogs, cut, disk] = await runFaults('compose', [
  // injected at the start: the kernel refuses a limit below the memory in use, and the log grows up to it
  ['memory-limit', 'leader', 12, 14, 0.5],
  ['cpu-limit', 'leader', 0.1],
  ['pause', 'leader'],
  ['crash', 'follower'],
  ['cpu-contention', 'leader', 2],
  ['network-cut', 'leader'],
  ['disk-throttle', 'leader', 100_000],
]);

test('a CPU limit holds the leader back until it is lifted', () => {
  assertConfirmedAndEnded(cpu, 'throttled_share');
  assert.equal(increaseOf(cpu, 'cpu_throttled_ns', 'recovered', 'workload_ended'), 0);
});

test('a memory limit refuses memory to the leader, or kills it if there is no swap', () => {
  assertConfirmedAndEnded(memory, 'memory_limit_hits', 'memory_used', 'memory_kills');
  const limits = memory.samples
    .filter((row) => row.node === memory.run.target_node)
    .map((row) => Number(row.memory_limit_bytes) === 25 * 2 ** 20);
  assert.equal(limits.at(-1), false);
});

test('a paused leader uses no CPU time, and continues after the lift', () => {
  assertConfirmedAndEnded(pause, 'cpu_time');
  assert.ok(increaseOf(pause, 'cpu_ns', 'recovered', 'workload_ended') > 0);
});

test('a crashed follower joins again', () => {
  assertConfirmedAndEnded(crash, 'exit_code');
  assert.equal(crash.evidence[0]!.during, 137);
});

test('CPU hogs take CPU time until the lift', () => {
  assertConfirmedAndEnded(hogs, 'burner_cpu_time');
  assert.deepEqual(
    hogs.evidence.map((row) => row.node),
    ['burner1', 'burner2', hogs.run.target_node],
  );
  const { before, during } = hogs.evidence.at(-1)!;
  const usedNs = increaseOf(hogs, 'cpu_ns', 'fault_injected', 'fault_lifted');
  const cores = usedNs / Number(timeOf(hogs, 'fault_lifted') - timeOf(hogs, 'fault_injected'));
  assert.ok(
    before !== null && during > cores / 2 && during < cores * 2,
    `${during} cores, and ${cores} by the samples`,
  );
});

test('a network cut stops what the leader sends and receives', () => {
  assertConfirmedAndEnded(cut, 'packets_dropped');
});

test('a throttled disk writes at most half of what it did before', () => {
  assertConfirmedAndEnded(disk, 'write_rate');
});
