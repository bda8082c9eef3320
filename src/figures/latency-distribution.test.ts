import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Distribution } from '../results/performance/latency-distributions.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import latencyDistribution from './latency-distribution.js';

const reads = (role: string, fault: string, p99Ms: number) => ({
  role,
  target_role: role,
  fault,
  severity: null,
  kind: 'read',
  points: [{ share: 0.99, ms: { value: p99Ms } }],
});

test('the caption calls faults on a follower harmless only if they were compared with a baseline', () => {
  const caption = (onFollower: object) =>
    latencyDistribution.caption([
      { ...reads('leader', 'cpu-limit', 90), baseline: reads('leader', 'none', 1) },
      onFollower,
    ]);
  const withFault = reads('follower', 'cpu-limit', 1.5);
  assert.match(caption({ ...withFault, baseline: reads('follower', 'none', 1) }), /no fault on a follower/);
  assert.doesNotMatch(caption(withFault), /follower/);
});

test('a fault is not drawn beside the baseline of another load', async (context) => {
  const load = { durationS: 2, writeMs: 100 };
  const onLeader = (fault: string, workers: number) =>
    ({ scenario: fault, fault, workers, target_role: 'leader', fault_confirmed: true }) as const;
  const data = await openDatasetOfLoads(context, {
    few: { ...load, run: { scenario: 'few', workers: 2 } },
    many: { ...load, writeMs: 200, run: { scenario: 'many', workers: 8 } },
    cpu: { ...load, writeMs: 600, run: onLeader('cpu-limit', 8) },
    memory: { ...load, writeMs: 150, run: onLeader('memory-limit', 2) },
  });
  const answer = (await latencyDistribution.query(data, {})) as Distribution[];
  assert.deepEqual(
    answer.filter(({ fault }) => fault === 'none').map(({ workers }) => workers),
    [8, 8],
  );
  const spec = JSON.stringify(latencyDistribution.spec(answer));
  assert.match(spec, /CPU limit/);
  assert.doesNotMatch(spec, /Memory limit/);
});

test('the caption considers the faults on a follower that are not drawn', async (context) => {
  const load = { durationS: 2, writeMs: 100 };
  const run = (fault: string, target_role: 'leader' | 'follower') =>
    ({ scenario: `${fault}-${target_role}`, fault, target_role, fault_confirmed: true }) as const;
  const data = await openDatasetOfLoads(context, {
    baseline: { ...load, run: { scenario: 'baseline' } },
    leader: { ...load, writeMs: 500, run: run('cpu-limit', 'leader') },
    // these two have the longest waits on a follower, but do not double them
    cpu: { ...load, writeMs: 190, run: run('cpu-limit', 'follower') },
    memory: { ...load, writeMs: 190, run: run('memory-limit', 'follower') },
    slowReads: { ...load, hanging: { fromS: 0.6, toS: 0.69 }, run: run('network-delay', 'follower') },
  });
  const answer = await latencyDistribution.query(data, {});
  assert.doesNotMatch(latencyDistribution.caption(answer), /no fault on a follower/);
  assert.doesNotMatch(JSON.stringify(latencyDistribution.spec(answer)), /Network delay/);
});

test('with fewer than 100 requests, the caption tells the highest percentile that is known', () => {
  const few = { ...reads('leader', 'cpu-limit', 0), points: [{ share: 0.9, ms: { value: 30 } }] };
  assert.match(latencyDistribution.caption([few]), /: 10 % of the reads take over 30 ms\.$/);
});
