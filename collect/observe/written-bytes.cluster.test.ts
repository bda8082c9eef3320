import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { containerOf, startIdleCluster } from '../../test/helpers/clusters/idle-cluster.js';
import { usageOf } from '../model/cluster.js';
import type { NodeSettings } from '../model/node-settings.js';
import { disksOf } from '../planning/disks.js';
import { NODE_DATA_FOLDER } from '../runtimes/parts/node-arguments.js';

const MIB = 2 ** 20;

test.for<[string, NodeSettings]>([
  ['the container’s file system', {}],
  ['a loop device', { volume_MB: 256 }],
  ['an emulated disk', { flush_ms: 1 }],
])('64 MiB that a node writes to %s count once', async ([, nodeSettings], context) => {
  const campaign = `test-written-${process.pid}`;
  const disks = disksOf({ faults: [], nodeSettings });
  const cluster = await startIdleCluster(context, campaign, disks);
  const node = cluster.nodes[0] ?? assert.fail();
  const id = await containerOf(campaign, node.name);
  // cgroup v1 counts nothing on a disk that has never had a limit
  await cluster.limitDisk(node, null);
  const writtenMiB = async () => ((await usageOf(cluster, node))?.written_bytes ?? 0) / MIB;

  const before = await writtenMiB();
  const write = `dd if=/dev/zero of=${NODE_DATA_FOLDER}/.known bs=1M count=64 oflag=direct conv=fsync`;
  await execa('docker', ['exec', id, 'sh', '-c', write]);
  const growth = (await writtenMiB()) - before;
  assert.ok(growth >= 64 && growth < 68, `${growth} MiB`);
});
