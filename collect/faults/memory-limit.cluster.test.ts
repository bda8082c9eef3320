import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { clientSchema } from '../model/client-settings.js';
import { usageOf } from '../model/cluster.js';
import { CLIENT_NODE } from '../model/node.js';
import { pollUntil } from '../observe/clock.js';
import { composeRuntime } from '../runtimes/compose.js';

const LIMIT_BYTES = 128 * 2 ** 20;
/** Fills the container's memory, and makes the kernel choose the node as its victim. */
const EXHAUST_MEMORY =
  'for p in /proc/[0-9]*; do [ $p = /proc/$$ ] || echo 1000 >$p/oom_score_adj; done; head -c 1G /dev/zero | tail >/dev/null';

test('a node that a memory limit has killed starts again without the limit', async (context) => {
  const campaign = `test-memory-${process.pid}`;
  const runtime = composeRuntime(campaign, () => {});
  context.onTestFinished(async () => void (await runtime.removeLeftovers()));
  const work = { workload: 'registers', workers: 1, durationS: 60 } as const;
  const load = { ...work, settings: clientSchema.parse({ rate: 1 }), ratePerS: 1, seed: 1 };
  await runtime.prepare('trixie', new Set([work.workload]));
  const cluster = await runtime.up({ ...work, release: 'trixie', driver: CLIENT_NODE.name, load });
  const node = cluster.nodes[0] ?? assert.fail();
  const limit = async () =>
    ((await usageOf(cluster, node)) ?? assert.fail('it does not run')).memory_limit_bytes;
  const unlimited = await limit();

  await cluster.limitMemory(node, LIMIT_BYTES);
  assert.equal(await limit(), LIMIT_BYTES);
  const filters = [`campaign=${campaign}`, `node=${node.name}`].map(
    (label) => `--filter=label=dqlite-reliability.${label}`,
  );
  const { stdout: id } = await execa('docker', ['ps', '-q', ...filters]);
  await execa('docker', ['exec', id, 'sh', '-c', EXHAUST_MEMORY], { reject: false });
  await pollUntil(async () => !(await cluster.state(node)).running, { everyMs: 100, forMs: 30_000 });
  assert.equal((await cluster.state(node)).exitCode, 137);

  await cluster.start(node);
  assert.equal(await limit(), unlimited);
});
