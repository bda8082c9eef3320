import assert from 'node:assert/strict';
import { test } from 'vitest';
import { groupBy } from '../../src/common/group.js';
import { systemOf } from '../model/system.js';
import { HEALTHY, settingsOf } from './settings.js';

const clustersOf = (jobs?: number) =>
  groupBy(settingsOf(systemOf({ release: 'trixie' }), { without: [] }, jobs), ({ cluster }) => cluster);
const workersOnBaselinesCluster = (jobs?: number) =>
  new Set(
    clustersOf(jobs)
      .get(HEALTHY)
      ?.map(({ workers }) => workers),
  );

test('the curve does not make the cluster of the baseline busier than those that it is compared with', () => {
  assert.deepEqual([...workersOnBaselinesCluster()], [9]);
});

test('where not all clusters fit, the curve stays with the baseline, so that they meet the same machine', () => {
  assert.equal(workersOnBaselinesCluster(clustersOf().size - 1).size, 16);
});
