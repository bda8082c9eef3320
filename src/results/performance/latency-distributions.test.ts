import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { requestConfigurations } from '../derived/counted-runs.js';
import { CURVE_SHARES } from '../latencies.js';
import { percentileFinder } from './latency-distributions.js';

test('a percentile is kept if exactly one request took longer', async (t) => {
  const data = await openDatasetOfLoads(t, { 'ten-reads': { durationS: 2, perS: 10 } });
  const [configuration] = await requestConfigurations(data);
  const pointsOf = await percentileFinder(data, CURVE_SHARES, 1);
  assert.equal(pointsOf(configuration!, 'read').at(-1)!.share, 0.9);
});
