import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { withDataset } from '../results/core/open.js';
import { type MadeUpLoad, madeUpClient } from '../tools/testing/made-up-client.js';
import { ingestInto } from '../tools/testing/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../tools/testing/made-up-runs.js';
import everyRequest from './every-request.js';

/** Returns the names of the runs that the figure shows, and where the time axis of each ends. */
async function panelsOf(context: TestContext, loads: Record<string, MadeUpLoad>) {
  const folder = temporaryFolder(context);
  for (const [name, load] of Object.entries(loads))
    writeCapture(join(folder, 'in', name), madeUpClient(load));
  await ingestInto(folder, join(folder, 'data'));
  const answer = await withDataset(join(folder, 'data'), (data) => everyRequest.query(data, {}));
  const runs = answer as { run: { run_id: string } }[];
  const { vconcat } = JSON.parse(JSON.stringify(everyRequest.spec(runs)));
  return runs.map(({ run }, i) => [run.run_id, vconcat[i].layer[0].encoding.x.scale.domain[1]]);
}

const crash = (target_role: 'leader' | 'follower', durationS: number, arrivals: 'open' | 'closed') => ({
  durationS,
  arrivals,
  outage: { fromS: 0.5, toS: durationS - 1 },
  run: { scenario: `crash-${arrivals}`, fault: 'crash', target_role },
});

test('a short run beside a long one gets a time axis of its own', async (context) => {
  const loads = { short: crash('follower', 2, 'closed'), long: crash('leader', 8, 'closed') };
  assert.deepEqual(await panelsOf(context, loads), [
    ['short', 2],
    ['long', 8],
  ]);
});

test('runs of similar length share a time axis, and open loops are preferred to closed ones', async (context) => {
  const loads = {
    closed: crash('leader', 20, 'closed'),
    follower: crash('follower', 6, 'open'),
    leader: crash('leader', 8, 'open'),
  };
  assert.deepEqual(await panelsOf(context, loads), [
    ['follower', 8],
    ['leader', 8],
  ]);
});
