import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openClientDataset } from '../../../test/helpers/data/open-client.js';
import { loadCurves } from './load-curve.js';

test('the points of an open loop are in the order of their rates', async (t) => {
  const [curve = []] = await loadCurves(await openClientDataset(t));
  // each load asks for a multiple of the lowest, and the cluster serves up to 60 % of the capacity in full
  const reads = curve.filter(({ kind }) => kind === 'read').slice(0, 3);
  assert.deepEqual(
    reads.map(({ means }) =>
      (means.throughput_per_s!.value / reads[0]!.means.throughput_per_s!.value).toFixed(2),
    ),
    ['1.00', '2.00', '3.00'],
  );
});
