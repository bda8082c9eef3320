import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'vitest';
import type { Cluster, ClusterSpec } from '../model/cluster.js';
import { planCampaign } from '../planning/plan.js';
import { loadScenario } from '../reading/read-scenario.js';
import { machineJobs, mustRunAlone, runInParallel, runsToRepeatAlone } from './side-by-side.js';

test('no load begins until each cluster is up, or has failed to start', async () => {
  const told: string[] = [];
  const up = async ({ job }: ClusterSpec) => {
    await sleep(20 * job!);
    told.push(`${job === 2 ? 'failed' : 'up'} ${job}`);
    if (job === 2) throw new Error('not ready');
    return {} as Cluster;
  };
  const results = await runInParallel(
    { up },
    [0, 1, 2].map((job) => async (clusters, { whenUp }) => {
      const cluster = await clusters
        .up({ workload: 'registers' } as ClusterSpec, 'exclusive')
        .catch(() => null);
      if (!cluster) return 'failed';
      await whenUp();
      told.push(`load ${job}`);
      return 'complete';
    }),
  );
  assert.deepEqual(told, ['up 0', 'up 1', 'failed 2', 'load 0', 'load 1']);
  assert.deepEqual(results, ['complete', 'complete', 'failed']);
});

test('a machine holds as many runs as its cores and its memory allow, and at least one', () => {
  assert.deepEqual([machineJobs(2, 16e9), machineJobs(16, 5e9), machineJobs(2, 1e9)], [5, 2, 1]);
});

test('if the machine was too busy for one run, all beside it are made again; a failure only costs its own run', () => {
  const calm = { failure: null, other_cpu_fraction: 0.08 };
  const [busy, failed] = [
    { ...calm, other_cpu_fraction: 0.58 },
    { failure: 'engine_failed', other_cpu_fraction: null } as const,
  ];
  assert.deepEqual(runsToRepeatAlone([calm, busy]), [calm, busy]);
  assert.deepEqual(runsToRepeatAlone([calm, failed]), [failed]);
});

test('a power cut has no run beside it, whose sync would save its writes', () => {
  const scenarios = ['power-cut', 'all-killed', 'rolling-restart'].map((name) =>
    loadScenario(`all-nodes/${name}`),
  );
  const runs = planCampaign({ scenarios, releases: ['etcd'], trials: 1, durationS: 1, seed: 1 });
  assert.deepEqual(
    runs.filter((run) => mustRunAlone(run, 3)).map(({ scenario }) => scenario),
    ['power-cut'],
  );
});
