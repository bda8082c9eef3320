import assert from 'node:assert/strict';
import { test } from 'vitest';
import { HostClock } from '../../observe/host-clock.js';
import { distanceAdvice } from './advice.js';
import type { ConnectedHost } from './network.js';

function hostWithRoundTrip(ms: number): ConnectedHost {
  const clock = new HostClock();
  clock.add(0n, 0n, BigInt(ms * 1e6));
  return { remote: { measureClock: async () => clock } } as ConnectedHost;
}

test('hosts within 10 ms need no advice', async () => {
  assert.deepEqual(await distanceAdvice([1, 10].map(hostWithRoundTrip)), []);
  assert.deepEqual(await distanceAdvice([]), []);
});

test('if a host is further away, the command should run on the client’s host', async () => {
  const advice = await distanceAdvice([1, 11].map(hostWithRoundTrip));
  assert.match(advice.join(), /up to 11\.0 ms.*run the command on the client’s host/);
});
