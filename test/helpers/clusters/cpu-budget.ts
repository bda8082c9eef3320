import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { clientSchema } from '../../../collect/model/client-settings.js';
import type { Cluster, ClusterSpec } from '../../../collect/model/cluster.js';
import type { Node } from '../../../collect/model/node.js';
import { cgroupOf, cgroupVersion } from '../../../collect/observe/cgroup.js';
import { pollUntil } from '../../../collect/observe/clock.js';

/** A cluster whose nodes have 0.45 cores each. */
export function specWithBudget(release: string): ClusterSpec {
  const work = { workload: 'registers', workers: 1, durationS: 5 } as const;
  const load = { ...work, settings: clientSchema.parse({ rate: 10 }), ratePerS: 10, seed: 1 };
  return { ...work, release, driver: 'client', load, nodeSettings: { cpus: 0.45 } };
}

/** Reads a process's CPU quota and its period from the kernel, in µs. */
export function quotaOfProcess(pid: number): string {
  // `cgroupOf` takes a process in the root freezer for one that is exiting, but the process runtime uses no freezer
  const withoutFreezer = (path: string) => readFileSync(path, 'utf8').replace(/^\d+:freezer:.*\n/m, '');
  const folder = cgroupOf(pid, withoutFreezer)?.('cpu');
  const files = cgroupVersion === 2 ? ['cpu.max'] : ['cpu.cfs_quota_us', 'cpu.cfs_period_us'];
  return files.map((file) => readFileSync(`${folder}/${file}`, 'utf8').trim()).join(' ');
}

/** Checks that each node of {@link specWithBudget} has its budget, also after CPU limits and a restart. */
export async function assertBudgetHolds(
  cluster: Cluster,
  pidOf: (node: Node) => Promise<number>,
): Promise<void> {
  const budget = '4500 10000';
  const quotaOf = async (node: Node) => quotaOfProcess(await pidOf(node));
  const [target] = cluster.nodes;
  assert.ok(target);
  assert.equal(cluster.cpuBudget, 0.45);
  for (const node of cluster.nodes) assert.equal(await quotaOf(node), budget, node.name);

  for (const periodMs of [100, 10, 100]) {
    await cluster.limitCpu(target, 0.1, periodMs);
    assert.equal(await quotaOf(target), `${100 * periodMs} ${1000 * periodMs}`);
    await cluster.limitCpu(target, null);
    assert.equal(await quotaOf(target), budget);
  }

  await cluster.signal(target, 'SIGKILL');
  await cluster.start(target);
  await cluster.limitCpu(target, null);
  // a process enters its control group just after its start
  await pollUntil(async () => (await quotaOf(target)) === budget, { everyMs: 20, forMs: 2000 });
  assert.equal(await quotaOf(target), budget);
}
