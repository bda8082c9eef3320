import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { withDataset } from '../../open/dataset.js';

test('the longest gap is exact, whether requests are dense or sparse', async (context) => {
  const log = (dueMs: number[]) => `due_ms,latency_ms,outcome\n${dueMs.map((ms) => `${ms},0,ok\n`).join('')}`;
  const every = (stepMs: number) => Array.from({ length: 2000 / stepMs }, (_, i) => i * stepMs);
  const out = await ingestLogs(
    context,
    {
      'dense.csv': log(every(0.5).filter((ms) => ms <= 700 || ms >= 702.5)),
      'regular.csv': log(every(40).map((ms) => (ms === 800 ? 803 : ms))),
      'sparse.csv': log([0, 100, 1300, 1900]),
      'stopped.csv': log(every(10).slice(0, 151)),
    },
    { duration: 2 },
  );
  const rows = await withDataset(out, (data) =>
    data.query('SELECT longest_gap_s FROM impact ORDER BY run_id'),
  );
  assert.deepEqual(
    rows.map((row) => row['longest_gap_s']),
    [0.0025, 0.043, 1.2, 0.5],
  );
});
