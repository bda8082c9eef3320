import assert from 'node:assert/strict';
import { test } from 'vitest';
import { confirmsFault } from '../../src/vocabulary/evidence.js';
import { FakeClock } from '../../test/helpers/fakes/fake-clock.js';
import { ScriptedCluster } from '../../test/helpers/fakes/scripted-cluster.js';
import type { ClusterSpec } from '../model/cluster.js';
import { CLIENT, type Node } from '../model/node.js';
import { MECHANICS } from './index.js';
import type { FaultContext } from './parts/fault.js';
import { nextLeader } from './parts/members.js';

function scripted(nodeSettings = {}) {
  const clock = new FakeClock();
  const cluster = new ScriptedCluster(clock, { driver: CLIENT, nodeSettings } as ClusterSpec, {});
  const prepare = (kind: keyof typeof MECHANICS, severity = 0) =>
    MECHANICS[kind].prepare({ cluster, severity } as unknown as FaultContext);
  return { cluster, prepare, wait: (ms: number) => clock.advanceUntilDone(clock.sleep(ms)) };
}

test('a power cut repairs the file system of a node that was down, and leaves that node down', async () => {
  const { cluster, prepare, wait } = scripted();
  const [leader, down] = [cluster.node('raft1'), cluster.node('raft3')];
  const fault = await prepare('power-cut');
  down.exit(137, false);
  await fault.inject(leader, leader);
  await wait(1000);
  await fault.lift(leader);
  assert.equal(await down.volume.tryWrite(), undefined);
  assert.deepEqual(
    cluster.nodes.map(({ running }) => running),
    [true, true, false],
  );
});

test('a memory limit is a whole number of pages, so that it is recognized until the lift', async () => {
  const { cluster, prepare } = scripted();
  const node = cluster.node('raft2');
  const fault = await prepare('memory-limit', 10.1);
  await fault.inject(node, null);
  assert.equal(node.memoryLimit, 2586 * 4096);
  assert.equal(await fault.hasEnded(node), false);
  await fault.lift(node);
  assert.equal(await fault.hasEnded(node), true);
});

test('a memory limit is confirmed if it pushes pages out, although the node never asks for more', async () => {
  const confirmationsAt = async (usedMB: number) => {
    const { cluster, prepare } = scripted();
    const node = cluster.node('raft2');
    const usage = node.usage();
    const using = (MB: number) => () => ({ ...usage, memory_bytes: MB * 2 ** 20 });
    const fault = await prepare('memory-limit', 6);
    node.usage = using(usedMB);
    await fault.inject(node, null);
    node.usage = using(5.5);
    return (await fault.measure(node)).filter(confirmsFault);
  };
  assert.deepEqual(await confirmationsAt(7), [
    { metric: 'memory_used', node: 'raft2', before: 7, during: 5.5, threshold: 6 },
  ]);
  assert.deepEqual(await confirmationsAt(5.5), []);
});

test('the evidence of CPU hogs tells the CPU that the node had before, and had left', async () => {
  const { cluster, prepare, wait } = scripted();
  const node = cluster.node('raft2');
  const fault = await prepare('cpu-contention', 1);
  await fault.onWorkloadStart!();
  await wait(2000);
  await fault.inject(node, null);
  assert.ok((await fault.measure(node)).every(({ metric }) => metric === 'burner_cpu_time'));
  // a scripted node uses 0.3 cores, and here only for a third of the time
  await wait(1000);
  node.set('frozen', true);
  await wait(2000);
  const left = (await fault.measure(node)).at(-1)!;
  assert.deepEqual(left, { metric: 'cpu_left', node: 'raft2', before: 0.3, during: 0.1, threshold: 0 });
  assert.equal(confirmsFault(left), false);
});

test('a node that writes nothing gives no evidence of a throttled disk', async () => {
  const { cluster, prepare, wait } = scripted();
  const node = cluster.node('raft2');
  const fault = await prepare('disk-throttle', 1000);
  node.set('frozen', true);
  await fault.onWorkloadStart!();
  await wait(2000);
  await fault.inject(node, null);
  await wait(2000);
  assert.deepEqual(await fault.measure(node), []);
});

test('leadership goes to a voter that runs and answers', async () => {
  const { cluster } = scripted({ count: 5, voters: 5 });
  cluster.node('raft2').exit(137, false);
  const membership = {
    isVoter: async (_nodes: unknown, { name }: Node) => name !== 'raft3',
    knowsLeader: async ({ name }: Node) => name !== 'raft4',
  };
  const next = await nextLeader(cluster.node('raft1'), { cluster, membership } as unknown as FaultContext);
  assert.equal(next.name, 'raft5');
});
