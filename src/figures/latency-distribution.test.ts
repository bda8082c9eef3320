import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openDatasetOfLoads } from '../testing/open-client.js';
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
  const caption = (...onFollower: object[]) =>
    latencyDistribution.caption([
      reads('leader', 'none', 1),
      reads('leader', 'cpu-limit', 90),
      ...onFollower,
    ]);
  const [baseline, withFault] = [reads('follower', 'none', 1), reads('follower', 'cpu-limit', 1.5)];
  assert.match(caption(baseline, withFault), /no fault on a follower/);
  assert.doesNotMatch(caption(withFault), /follower/);
  // if no request succeeded during a fault, only its baseline has latencies
  assert.doesNotMatch(caption(baseline), /follower/);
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
