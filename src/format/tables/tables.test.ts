import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fiveLosses } from '../../../test/helpers/data/made-up-stacks.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { FINDINGS_TABLES } from './index.js';

test('the verdicts tell a host failure from a crash, and say that the documentation allows a loss', async (context) => {
  const data = await openDatasetOfLoads(context, fiveLosses({ postgres: { losesWrites: true } }));
  const rows = await FINDINGS_TABLES.consistency.rows(data);
  assert.deepEqual(
    rows.map((row) => [row['fault'], row['valid'], row['what was wrong']]),
    [
      ['Crash', 1, null],
      ['Cut off from its peers', 1, '10 lost writes in 1 run, which the documentation of PostgreSQL allows'],
      ['Freeze', 1, null],
      ['Host failure', 1, null],
      ['Network cut', 1, null],
    ],
  );
});
