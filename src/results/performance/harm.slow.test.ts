import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { failedFraction } from './harm.js';
import { measuredSummaries } from './summaries.js';

test('a request that waits for a frozen leader and then succeeds has not failed', async (context) => {
  // Of the reads of 5 s, those of the first second are refused, and the others are answered after the freeze.
  const data = await openDatasetOfLoads(context, {
    frozen: {
      failing: { fromS: 5, toS: 6 },
      outage: { faultS: 5, fromS: 6, toS: 11 },
      run: { fault: 'pause', target_role: 'leader', inject_at_s: 5, lift_at_s: 10 },
    },
  });
  const frozen = (await measuredSummaries(data)).find(({ kind }) => kind === 'read');
  assert.ok(frozen);
  assert.equal(frozen.means.throughput_per_s?.value, 0);
  assert.ok(Math.abs(failedFraction(frozen) - 1 / 5) < 0.001);
});
