import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import type { MadeUpLoad } from '../../test/helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';

/** Nothing is answered from 5.1 s until `toS`. Then the whole backlog drains within 5 ms. */
const frozen = (toS: number, run: MadeUpLoad['run'], liftedAtS?: number): MadeUpLoad => ({
  outage: { fromS: 5.1, toS },
  events: liftedAtS ? [{ atS: liftedAtS, event: 'fault_lifted' }] : [],
  run: { fault: 'pause', target_role: 'leader', inject_at_s: 5, ...run },
});
const data = await openDatasetOfLoads(afterFile, {
  'late-injection': frozen(15, { lift_at_s: 15 }),
  'slow-lift': frozen(15, { lift_at_s: 15 }, 15.5),
  'unplanned-lift': frozen(12, {}, 12),
  'node-returns': frozen(15, { return_at_s: 15 }, 16),
  'short-fault': frozen(5.95, { lift_at_s: 5.95 }),
  'one-of-two-lifted': {
    ...frozen(20, {}),
    events: [
      { atS: 6, event: 'fault_injected' },
      { atS: 8, event: 'fault_lifted' },
    ],
  },
});

test.for([
  ['late-injection', 9.9],
  ['slow-lift', 9.9],
  ['unplanned-lift', 6.9],
  ['node-returns', 9.9],
  ['short-fault', 0.85],
  ['one-of-two-lifted', 14.9],
] as const)('the window of a fault ends before its backlog drains: %s', async ([run, seconds]) => {
  const rows = await data.query(
    `SELECT seconds, served::INTEGER AS served FROM service_levels WHERE run_id = $run AND kind = 'read' ORDER BY from_s DESC`,
    { run },
  );
  assert.deepEqual(rows[0], { seconds, served: 0 });
  assert.equal(rows[1]?.['seconds'], 20);
});
