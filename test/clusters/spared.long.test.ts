import assert from 'node:assert/strict';
import { test } from 'vitest';
import { localEngine } from '../../collect/docker/api.js';
import { buildImage } from '../../collect/image/build.js';
import { setUp } from '../../src/setup/setup.js';
import { watchedCluster } from '../helpers/clusters/side-effects.js';

test('upgrade changes only the process of its node', async (t) => {
  await setUp('collect', ['sid']);
  await buildImage(localEngine(), 'client', 'sid', () => {});
  const cluster = await watchedCluster();
  t.onTestFinished(cluster.close);
  assert.deepEqual(await cluster.changesBy('upgrade'), ['target: process']);
});
