import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import type { FaultKind } from '../../src/vocabulary/faults.js';
import { watchedCluster } from '../../test/helpers/clusters/side-effects.js';

const ALL_LINKS = ['target - client', 'target - leader', 'target - other'];
const PROCESS = ['target: process'];
const ALL_PROCESSES = ['leader: process', 'other: process', 'target: process'];

type Effect = [changes: string[], severity?: number | 'memory in use', role?: 'newcomer'];

/**
 * All that each fault changes. The rest must stay as it was, on each node: its process, cores, limits on CPU, memory and disk, its disk,
 * its loopback, and its links to the other nodes and to the client. The target is a follower.
 * A stack's own fault is not ours to know. The tests beside this one have the faults that need other images.
 * Hogs on one host need several hosts. A disk delay needs other disks, and has a test of its own.
 */
const EFFECTS: Record<
  Exclude<FaultKind, 'own' | 'crash-server' | 'upgrade' | 'cpu-contention-host' | 'disk-delay'>,
  Effect
> = {
  'cpu-contention': [[], 1],
  'cpu-contention-pinned': [['target: cores'], 1],
  'cpu-limit': [['target: CPU limit'], 0.01],
  pause: [['target: frozen']],
  'network-cut': [ALL_LINKS],
  'network-cut-in': [ALL_LINKS],
  'network-cut-out': [ALL_LINKS],
  'network-cut-peers': [['target - leader', 'target - other']],
  'network-cut-link': [['target - leader']],
  'network-cut-link-out': [['target - leader']],
  'network-loss': [ALL_LINKS, 60],
  'network-loss-link': [['target - leader'], 60],
  'network-delay': [ALL_LINKS, 100],
  'network-delay-link': [['target - leader'], 100],
  'network-jitter': [ALL_LINKS, 400],
  'network-rate': [ALL_LINKS, 1000],
  'partition-chained': [['target - other']],
  'partition-constrained': [['leader - other', 'target - leader']],
  'partition-quorum-loss': [['leader - other']],
  'disk-slow': [['target: traced'], 20],
  'disk-throttle': [['target: disk limit'], 10_000],
  'disk-full': [['target: disk']],
  'disk-read-only': [['target: disk']],
  'memory-limit': [['target: memory limit'], 'memory in use'],
  crash: [PROCESS],
  stop: [PROCESS],
  close: [PROCESS],
  shutdown: [PROCESS],
  'all-killed': [ALL_PROCESSES],
  'power-cut': [ALL_PROCESSES],
  'rolling-restart': [ALL_PROCESSES],
  transfer: [[]],
  remove: [[]],
  replace: [PROCESS],
  join: [[], 0, 'newcomer'],
};

/** A node may end by itself for lack of memory or of a disk. */
const MAY_END_NODE = ['memory-limit', 'disk-full', 'disk-read-only'];

const cluster = await watchedCluster();
afterAll(() => cluster.close());

for (const [kind, [expected, severity, role]] of Object.entries(EFFECTS) as [FaultKind, Effect][])
  test(`${kind} changes ${expected.length > 0 ? `only ${expected.join(', ')}` : 'no process, limit, disk or link'}`, async () => {
    const changes = await cluster.changesBy(kind, severity, role);
    const hasEnded = MAY_END_NODE.includes(kind) && changes.includes('target: process');
    if (hasEnded)
      assert.deepEqual(
        changes.filter((one) => ![...expected, ...PROCESS].includes(one)),
        [],
      );
    else assert.deepEqual(changes, expected);
  });
