import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { CAMPAIGN_LABEL } from '../docker/containers.js';
import { clientSchema } from '../model/client-settings.js';
import { usageOf } from '../model/cluster.js';
import { CLIENT_NODE } from '../model/node.js';
import type { NodeSettings } from '../model/node-settings.js';
import { disksOf } from '../planning/disks.js';
import { composeRuntime } from '../runtimes/compose.js';
import { NODE_DATA_FOLDER } from '../runtimes/parts/node-arguments.js';

const MIB = 2 ** 20;

test.for<[string, NodeSettings]>([
  ['the container’s file system', {}],
  ['a loop device', { volume_MB: 256 }],
  ['an emulated disk', { flush_ms: 1 }],
])('64 MiB that a node writes to %s count once', async ([, nodeSettings], context) => {
  const campaign = `test-written-${process.pid}`;
  const runtime = composeRuntime(campaign, () => {});
  context.onTestFinished(async () => void (await runtime.removeLeftovers()));
  const work = { workload: 'registers', workers: 1, durationS: 60 } as const;
  const load = { ...work, settings: clientSchema.parse({ rate: 1 }), ratePerS: 1, seed: 1 };
  await runtime.prepare('trixie', new Set([work.workload]));
  assert.equal(await runtime.whyUnavailable('fuse'), undefined);
  const disks = disksOf({ faults: [], nodeSettings });
  const cluster = await runtime.up({ ...work, ...disks, release: 'trixie', driver: CLIENT_NODE.name, load });
  const node = cluster.nodes[0] ?? assert.fail();
  const labels = [`${CAMPAIGN_LABEL}=${campaign}`, `dqlite-reliability.node=${node.name}`];
  const { stdout: id } = await execa('docker', [
    'ps',
    '-q',
    ...labels.map((text) => `--filter=label=${text}`),
  ]);
  // cgroup v1 counts nothing on a disk that has never had a limit
  await cluster.limitDisk(node, null);
  const writtenMiB = async () => ((await usageOf(cluster, node))?.written_bytes ?? 0) / MIB;

  const before = await writtenMiB();
  const write = `dd if=/dev/zero of=${NODE_DATA_FOLDER}/.known bs=1M count=64 oflag=direct conv=fsync`;
  await execa('docker', ['exec', id, 'sh', '-c', write]);
  const growth = (await writtenMiB()) - before;
  assert.ok(growth >= 64 && growth < 68, `${growth} MiB`);
});
