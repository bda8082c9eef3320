import assert from 'node:assert/strict';
import { execa } from 'execa';
import type { TestContext } from 'vitest';
import { CAMPAIGN_LABEL } from '../../../collect/docker/containers.js';
import { clientSchema } from '../../../collect/model/client-settings.js';
import type { Cluster } from '../../../collect/model/cluster.js';
import { CLIENT_NODE } from '../../../collect/model/node.js';
import type { disksOf } from '../../../collect/planning/disks.js';
import { composeRuntime } from '../../../collect/runtimes/compose.js';

/** Starts three dqlite nodes in containers, and removes them when the test ends. */
export async function startIdleCluster(
  context: TestContext,
  campaign: string,
  disks?: ReturnType<typeof disksOf>,
): Promise<Cluster> {
  const runtime = composeRuntime(campaign, () => {});
  context.onTestFinished(async () => void (await runtime.removeLeftovers()));
  const work = { workload: 'registers', workers: 1, durationS: 60 } as const;
  const load = { ...work, settings: clientSchema.parse({ rate: 1 }), ratePerS: 1, seed: 1 };
  await runtime.prepare('trixie', new Set([work.workload]));
  if (disks) assert.equal(await runtime.whyUnavailable('fuse'), undefined);
  return runtime.up({ ...work, ...disks, release: 'trixie', driver: CLIENT_NODE.name, load });
}

/** Returns the id of a running node's container. */
export async function containerOf(campaign: string, nodeName: string): Promise<string> {
  const labels = [`${CAMPAIGN_LABEL}=${campaign}`, `dqlite-reliability.node=${nodeName}`];
  const { stdout } = await execa('docker', ['ps', '-q', ...labels.map((label) => `--filter=label=${label}`)]);
  return stdout;
}
