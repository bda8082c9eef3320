import assert from 'node:assert/strict';
import { test } from 'vitest';
import {
  assertConfirmedAndEnded,
  increaseOf,
  runFault,
  TEST_CAMPAIGN,
} from '../../test/helpers/clusters/fault-trial.js';
import { processRuntime } from '../runtimes/process.js';

const runtime = processRuntime(TEST_CAMPAIGN, () => {});

test('a leader that gets SIGTERM ends by itself, and another node becomes the leader', async () => {
  // an election takes about 5 s, and sometimes several rounds
  const result = await runFault('process', 'stop', 'leader', undefined, 17);
  assertConfirmedAndEnded(result, 'exit_code');
  const led = result.events.filter((row) => row.event === 'leader_changed' && row.node);
  assert.ok(led.some((row) => row.node !== result.run.target_node));
});

test('a memory limit refuses memory to the leader, or kills it if there is no swap', async (t) => {
  const reason = await runtime.whyUnavailable('memory-limit');
  if (reason) return t.skip(reason);
  // injected at the start: the kernel refuses a limit below the memory in use, and the log grows up to it
  const result = await runFault('process', 'memory-limit', 'leader', 12, 14, 0.5);
  assertConfirmedAndEnded(result, 'memory_limit_hits', 'memory_kills');
});

test('a throttled disk writes at most half of what it did before', async (t) => {
  const reason = await runtime.whyUnavailable('disk-limit');
  if (reason) return t.skip(reason);
  const result = await runFault('process', 'disk-throttle', 'leader', 100_000);
  assertConfirmedAndEnded(result, 'write_rate');
});

test('a paused leader uses no CPU time, and continues after the lift', async () => {
  const result = await runFault('process', 'pause', 'leader');
  assertConfirmedAndEnded(result, 'cpu_time');
  assert.ok(increaseOf(result, 'cpu_ns', 'recovered', 'workload_ended') > 0);
});

test('CPU hogs take CPU time until the lift', async () => {
  const result = await runFault('process', 'cpu-contention', 'leader', 2);
  assertConfirmedAndEnded(result, 'burner_cpu_time');
});

test('a CPU limit holds the leader back until it is lifted', async (t) => {
  const reason = await runtime.whyUnavailable('cpu-limit');
  if (reason) return t.skip(reason);
  const result = await runFault('process', 'cpu-limit', 'leader', 0.2);
  assertConfirmedAndEnded(result, 'throttled_share');
  assert.equal(increaseOf(result, 'cpu_throttled_ns', 'recovered', 'workload_ended'), 0);
});
