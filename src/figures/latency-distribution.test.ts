import assert from 'node:assert/strict';
import { test } from 'node:test';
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
