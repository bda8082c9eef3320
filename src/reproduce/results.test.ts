import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { openClientDataset } from '../testing/open-client.js';
import { summarise } from './results.js';

test('the summary names the best load and the costliest faults', async () => {
  const lines = (await summarise(await openClientDataset({ after }))).split('\n');
  assert.ok(lines.length > 0);
  for (const line of lines)
    assert.match(
      line,
      /^Without a fault, .+ reads per second\.$|: in [\d.]+ s, [\d.]+ times as many reads|: no answer for [\d.]+ s\.$/,
    );
});
