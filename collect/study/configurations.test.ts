import assert from 'node:assert/strict';
import { test } from 'vitest';
import { groupBy } from '../../src/common/group.js';
import { DEFAULT_STUDY } from '../../test/helpers/data/default-study.js';
import { systemOf } from '../model/system.js';
import { configurationsOf, HEALTHY } from './configurations.js';

const clustersOf = (jobs?: number) =>
  groupBy(configurationsOf(systemOf({ release: 'trixie' }), DEFAULT_STUDY, jobs), ({ cluster }) => cluster);
const workersOnBaselinesCluster = (jobs?: number) =>
  new Set(
    clustersOf(jobs)
      .get(HEALTHY)
      ?.map(({ workers }) => workers),
  );

test('the curve does not run on the baseline’s cluster', () => {
  assert.deepEqual([...workersOnBaselinesCluster()], [9]);
});

test('the curve shares the baseline’s cluster if not all clusters fit', () => {
  assert.equal(workersOnBaselinesCluster(clustersOf().size - 1).size, 16);
});

const namesOfWrites = (study: object) =>
  configurationsOf(systemOf({ release: 'trixie' }), { ...DEFAULT_STUDY, ...study })
    .filter(({ turns }) => turns.write > 0)
    .map(({ name, workers }) => (name === 'no-fault' ? workers : name));

test('writes are measured for the curve, the control and each fault on both roles', () => {
  const study = { faults: [{ kind: 'network-delay', amount: 5 }] };
  assert.deepEqual(namesOfWrites(study), [
    1,
    9,
    'healthy-control',
    'network-delay-leader-5',
    'network-delay-follower-5',
  ]);
});

test('a study of reads measures no writes', () => {
  const study = { faults: [{ kind: 'network-delay', amount: 5 }] };
  assert.deepEqual(namesOfWrites({ ...study, kind: 'read' }), []);
});
