import assert from 'node:assert/strict';
import { test } from 'vitest';
import {
  assertConfirmedAndEnded,
  increaseOf,
  runFault,
  TEST_CAMPAIGN,
  timeOf,
} from '../../test/helpers/clusters/fault-trial.js';
import { processRuntime } from '../runtimes/process.js';

test('a crashed follower joins again', async () => {
  const result = await runFault('process', 'crash', 'follower');
  assertConfirmedAndEnded(result, 'exit_code');
  assert.equal(result.evidence[0]!.during, 137);
  // a restarted process counts from 0
  assert.ok(increaseOf(result, 'cpu_ns', 'fault_lifted', 'workload_ended') > 0);
});

test('a pinned leader has to share one core with the CPU hogs', async (t) => {
  const reason = await processRuntime(TEST_CAMPAIGN, () => {}).whyUnavailable('pinning');
  if (reason) return t.skip(reason);
  const result = await runFault('process', 'cpu-contention-pinned', 'leader', 2);
  assertConfirmedAndEnded(result, 'burner_cpu_time');
  const [from, to] = [timeOf(result, 'fault_injected'), timeOf(result, 'fault_lifted')];
  const used = increaseOf(result, 'cpu_ns', 'fault_injected', 'fault_lifted');
  assert.ok(used < Number(to - from) * 0.7, `used ${used} ns of ${to - from} ns`);
});

test('faults that processes of one machine cannot have are refused before the first run', async () => {
  await assert.rejects(
    runFault('process', 'network-cut', 'leader'),
    /"network-cut" needs network: .* no network of their own/,
  );
});
