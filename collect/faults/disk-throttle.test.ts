import assert from 'node:assert/strict';
import { test } from 'vitest';
import { confirmsFault } from '../../src/vocabulary/evidence.js';
import { FakeClock } from '../../test/helpers/fakes/fake-clock.js';
import { ScriptedCluster } from '../../test/helpers/fakes/scripted-cluster.js';
import diskThrottle from './disk-throttle.js';
import type { FaultContext } from './parts/fault.js';

test('a throttled disk is compared with what the node wrote under load, not with an idle node', async () => {
  const clock = new FakeClock();
  const pass = (s: number) => clock.advanceUntilDone(clock.sleep(s * 1000));
  const spec = {
    release: 'trixie',
    workload: 'registers',
    workers: 1,
    durationS: 10,
    driver: 'client',
  } as const;
  const cluster = new ScriptedCluster(clock, spec, {});
  const leader = cluster.node('raft1');
  const fault = await diskThrottle.prepare({ cluster, severity: 100_000 } as unknown as FaultContext);

  leader.set('diskLimit', 0); // it is idle
  await pass(10);
  leader.set('diskLimit', null);
  await fault.onWorkloadStart();
  await pass(2);
  await fault.inject(leader);
  await pass(3);

  const [measured] = await fault.measure(leader);
  assert.deepEqual([measured?.before, measured?.during], [1_000_000, 100_000]);
  assert.ok(confirmsFault(measured!));
});

test('if the first injection comes too early to measure a rate, the next one does not compare with throttled time', async () => {
  const clock = new FakeClock();
  const pass = (s: number) => clock.advanceUntilDone(clock.sleep(s * 1000));
  const spec = { release: 'trixie', workers: 1, durationS: 30, driver: 'client' };
  const cluster = new ScriptedCluster(clock, { ...spec, workload: 'registers' }, {});
  const leader = cluster.node('raft1');
  const fault = await diskThrottle.prepare({ cluster, severity: 100_000 } as unknown as FaultContext);

  await fault.onWorkloadStart();
  await pass(0.5);
  await fault.inject(leader);
  await pass(5);
  await fault.lift(leader);
  await pass(5);
  await fault.inject(leader);
  await pass(3);

  const [measured] = await fault.measure(leader);
  assert.deepEqual([measured?.before, measured?.during], [1_000_000, 100_000]);
});
