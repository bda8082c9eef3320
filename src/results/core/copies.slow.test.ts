import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { withDataset } from '../../open/dataset.js';
import { copiedRuns } from './copies.js';

const requests = [1, 2].flatMap((trial) => Array.from({ length: 20 }, (_, i) => `${trial},${i / 10},2,ok\n`));
const summary =
  'transaction type: a.sql\nlatency average = 2 ms\ntps = 10 (excluding connections establishing)\n';

test.for([
  ['a log', `trial,sent_s,latency_ms,outcome\n${requests.join('')}`],
  ['the output of a load tool', summary + summary],
] as const)(
  'two equal trials in %s both count, but not those in a copy of the file',
  async ([, text], context) => {
    const folder = await ingestLogs(
      context,
      { 'a.txt': text, 'b.txt': text },
      { fault: 'none', scenario: 'baseline', keepCopies: true },
    );
    const copies = await withDataset(folder, copiedRuns);
    assert.deepEqual(
      [...copies].map((run) => run[0]),
      ['b', 'b'],
    );
  },
);
