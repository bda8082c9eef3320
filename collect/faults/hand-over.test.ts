import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { test } from 'vitest';
import { ScriptedRuntime } from '../../test/helpers/fakes/scripted-runtime.js';
import type { Fault } from './parts/fault.js';
import shutdown from './shutdown.js';
import transfer from './transfer.js';

/** Injects a fault into the leader of nodes that hand over through a client. The test decides how the handover ends. */
async function injected(fault: Fault) {
  const runtime = new ScriptedRuntime([{}]);
  const spec = {
    release: 'mine',
    workload: 'registers',
    workers: 1,
    durationS: 9,
    driver: 'client',
  } as const;
  const handOver = { succeed: () => {}, fail: (_error: Error) => {} };
  const cluster = Object.assign(await runtime.up(spec), {
    handOver: () => new Promise<void>((succeed, fail) => Object.assign(handOver, { succeed, fail })),
  });
  const { membership } = runtime.surroundings;
  const injection = await fault.prepare({
    cluster,
    membership,
    signs: {} as never,
    release: 'mine',
    severity: 0,
  });
  const leader = cluster.node('raft1');
  await injection.inject(leader, leader);
  return { cluster, injection, leader, handOver };
}

test('a shutdown counts from the beginning of the handover, and stops the node after its end', async () => {
  const { cluster, injection, leader, handOver } = await injected(shutdown);
  assert.deepEqual(await injection.measure(leader), []);
  handOver.succeed();
  await setImmediate();
  assert.deepEqual(cluster.calls, ['signal raft1 SIGTERM']);
  assert.equal((await injection.measure(leader))[0]?.metric, 'exit_code');
});

test.for([shutdown, transfer])('a handover that fails is the reason for missing evidence', async (fault) => {
  const { cluster, injection, leader, handOver } = await injected(fault);
  handOver.fail(new Error('no replica is in sync'));
  await setImmediate();
  await assert.rejects(injection.measure(leader), /no replica is in sync/);
  await injection.lift(leader);
  assert.deepEqual(cluster.calls, []);
});
