import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { containerOf, startIdleCluster } from '../../test/helpers/clusters/idle-cluster.js';
import { usageOf } from '../model/cluster.js';
import { pollUntil } from '../observe/clock.js';

const LIMIT_BYTES = 128 * 2 ** 20;
/** Fills the container's memory, and makes the kernel choose the node as its victim. */
const EXHAUST_MEMORY =
  'for p in /proc/[0-9]*; do [ $p = /proc/$$ ] || echo 1000 >$p/oom_score_adj; done; head -c 1G /dev/zero | tail >/dev/null';

test('a node that a memory limit has killed starts again without the limit', async (context) => {
  const campaign = `test-memory-${process.pid}`;
  const cluster = await startIdleCluster(context, campaign);
  const node = cluster.nodes[0] ?? assert.fail();
  const limit = async () =>
    ((await usageOf(cluster, node)) ?? assert.fail('it does not run')).memory_limit_bytes;
  const unlimited = await limit();

  await cluster.limitMemory(node, LIMIT_BYTES);
  assert.equal(await limit(), LIMIT_BYTES);
  const id = await containerOf(campaign, node.name);
  await execa('docker', ['exec', id, 'sh', '-c', EXHAUST_MEMORY], { reject: false });
  await pollUntil(async () => !(await cluster.state(node)).running, { everyMs: 100, forMs: 30_000 });
  assert.equal((await cluster.state(node)).exitCode, 137);

  await cluster.start(node);
  assert.equal(await limit(), unlimited);
});
