import assert from 'node:assert/strict';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, test } from 'vitest';
import { parseClockErrorMs } from '../../src/vocabulary/clock-offset.js';
import { assertConfirmedAndEnded, runFault, timeOf } from '../helpers/clusters/fault-trial.js';
import { startSimulatedHosts } from '../helpers/machines/hosts-bed.js';

let bed: Awaited<ReturnType<typeof startSimulatedHosts>>;
let hosts: { hosts: string };

beforeAll(async () => {
  bed = await startSimulatedHosts();
  hosts = { hosts: bed.file };
});
afterAll(() => bed?.down());

test('a leader on a host of its own is killed, and started again', async () => {
  const result = await runFault(hosts, 'crash', 'leader');
  assertConfirmedAndEnded(result, 'exit_code');
  assert.ok(timeOf(result, 'node_exited') > 0n);
  const clocks = result.events.filter(({ event }) => event === 'clock_measured');
  assert.ok(clocks.length >= 3, `${clocks.length} clocks`);
  for (const { detail } of clocks) assert.ok(parseClockErrorMs(detail!)! < 10, detail ?? '');
});

test('a node on a host of its own is paused', async () => {
  assertConfirmedAndEnded(await runFault(hosts, 'pause', 'follower'), 'cpu_time');
});

test('a host is cut off from the others, and ssh still reaches it', async () => {
  assertConfirmedAndEnded(await runFault(hosts, 'network-cut', 'follower'), 'packets_dropped');
});

test('the CPU of a node on a host of its own is limited', async () => {
  assertConfirmedAndEnded(await runFault(hosts, 'cpu-limit', 'leader', 0.1), 'throttled_share');
});

// nothing may be left on the hosts
afterEach(async () => {
  for (const host of bed.hosts) {
    const engine = ['-H', `unix://${bed.socket(host)}`];
    const { stdout: containers } = await execa('docker', [...engine, 'ps', '-aq']);
    const rules = await bed.run(host, ['iptables', '-S']);
    assert.deepEqual({ containers, ours: /DQLITE/.test(rules) }, { containers: '', ours: false });
  }
});
