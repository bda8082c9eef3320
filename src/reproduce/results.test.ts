import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { withDataset } from '../results/core/open.js';
import { madeUpClient } from '../testing/made-up-client.js';
import { ingestInto } from '../testing/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../testing/made-up-runs.js';
import { openClientDataset } from '../testing/open-client.js';
import { summarise } from './results.js';

test('the summary names the best load and the costliest faults', async () => {
  const lines = (await summarise(await openClientDataset({ after }))).split('\n');
  assert.ok(lines.length > 0);
  for (const line of lines)
    assert.match(
      line,
      /^Without a fault, .+ reads per second\.$| for [\d.]+ s: [\d.]+ times as many reads|: no answer for [\d.]+ s\.$/,
    );
});

test('a peak with one worker is in the singular', async (context) => {
  const folder = temporaryFolder(context);
  for (const workers of [1, 8]) {
    const capture = madeUpClient({ durationS: 5, perS: 80 / workers, arrivals: 'closed', run: { workers } });
    writeCapture(join(folder, 'in', `baseline-w${workers}-t1`), capture);
  }
  await ingestInto(folder, join(folder, 'data'));
  assert.match(await withDataset(join(folder, 'data'), summarise), /peaks at 1 worker:/);
});
