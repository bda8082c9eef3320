import assert from 'node:assert/strict';
import { test } from 'vitest';
import { groupBy } from '../../src/common/group.js';
import { systemOf } from '../model/system.js';
import { configurationsOf, HEALTHY } from './configurations.js';

const clustersOf = (jobs?: number) =>
  groupBy(
    configurationsOf(systemOf({ release: 'trixie' }), { without: [], unbroken: ['write'] }, jobs),
    ({ cluster }) => cluster,
  );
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

const namesOfWrites = (study: object) =>
  configurationsOf(systemOf({ release: 'trixie' }), { without: [], ...study })
    .filter(({ turns }) => turns.write > 0)
    .map(({ name, workers }) => (name === 'no-fault' ? workers : name));

test('a study has two points of dqlite’s write curve, a control, and each chosen fault on both roles', () => {
  const study = { unbroken: ['write'], faults: [{ kind: 'network-delay', amount: 5 }] };
  assert.deepEqual(namesOfWrites(study), [
    1,
    9,
    'healthy-control',
    'network-delay-leader-5',
    'network-delay-follower-5',
  ]);
  assert.deepEqual(namesOfWrites({ ...study, kind: 'read' }), []);
});

test('a study that 0.5.0 began keeps its configurations', () => {
  assert.deepEqual(namesOfWrites({}), [
    1,
    2,
    4,
    9,
    16,
    'slow-cpu-leader-3hogs',
    'memory-leader-50pct',
    'cpu-limit-follower-25pct',
    'crash-follower',
    'memory-follower-50pct',
  ]);
});
