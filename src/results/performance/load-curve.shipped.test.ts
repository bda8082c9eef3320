import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { loadCurves } from './load-curve.js';

test('systems are compared under the workload that they share, although one has a second', async () => {
  const curves = await withDataset(packagePath('data/shipped/disks'), loadCurves);
  assert.deepEqual(
    curves.flat().map(({ workload }) => workload),
    ['slices', 'slices', 'slices'],
  );
});
