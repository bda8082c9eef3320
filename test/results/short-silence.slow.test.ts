import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

/** Of a log with 100 requests per second for 30 s, and a fault at 10 s. */
async function outageS(context: TestContext, isSilent: (seconds: number) => boolean) {
  const folder = temporaryFolder(context);
  const [log, out] = [join(folder, 'log.csv'), join(folder, 'dataset')];
  const times = Array.from({ length: 3000 }, (_, i) => i / 100).filter((seconds) => !isSilent(seconds));
  writeFileSync(log, `sent_s,latency_ms\n${times.map((seconds) => `${seconds},2\n`).join('')}`);
  await ingest({ paths: [log], out, fault: 'crash', injectAt: 10 });
  const [impact] = (await withDataset(out, impactByRun)).values();
  return impact?.disruption_s;
}

test('a silence of 1.8 s is an outage, although it covers no whole second of the clock', async (context) => {
  assert.equal(await outageS(context, (seconds) => seconds > 10.1 && seconds < 11.9), 1.8);
});

test('a silence below the latency threshold is no outage', async (context) => {
  assert.equal(await outageS(context, (seconds) => seconds > 10.5 && seconds < 11.3), 0);
});

test('pauses that also occur before the fault are no outage', async (context) => {
  assert.equal(await outageS(context, (seconds) => seconds % 2 > 0.3 && seconds % 2 < 1.7), 0);
});
