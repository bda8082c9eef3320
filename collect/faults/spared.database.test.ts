import assert from 'node:assert/strict';
import { test } from 'vitest';
import { watchedCluster } from '../../test/helpers/clusters/side-effects.js';

test('crash-server ends PostgreSQL, and neither Patroni nor etcd', async (t) => {
  const cluster = await watchedCluster('postgres');
  t.onTestFinished(cluster.close);
  assert.deepEqual(await cluster.changesBy('crash-server'), ['target: first process of PostgreSQL']);
});
