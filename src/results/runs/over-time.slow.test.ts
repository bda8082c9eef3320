import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { openDataset } from '../../open/dataset.js';
import { runsOverTime } from './over-time.js';

test('a run is thinned in less memory than its requests take, and keeps those that matter', async (context) => {
  const rows = Array.from({ length: 300_000 }, (_, i) => `${i / 10_000},${1 + (i % 7)},ok\n`);
  const rare = ['5,1,fail\n', '5,1,fail\n', '6,1500,ok\n', '7,900,ok\n'];
  const out = await ingestLogs(
    context,
    {
      'log.csv': `due_s,latency_ms,outcome\n${[...rows, ...rare].join('')}`,
    },
    { oneRun: true },
  );
  const data = await openDataset(out, { threads: '1', memory_limit: '24MB', temp_directory: '' });
  context.onTestFinished(() => data.close());
  const [run] = await data.query<{ run_id: string }>('SELECT run_id FROM runs');
  const { requests, stored } = (await runsOverTime(data, [run!.run_id], 1000))[0]!;
  assert.equal(stored, 300_004);
  assert.ok(requests.length > 200 && requests.length < 1000, `${requests.length}`);
  assert.deepEqual(
    requests
      .filter(({ wait_ms }) => wait_ms === null || wait_ms > 7)
      .map(({ due_s, wait_ms }) => [due_s, wait_ms]),
    [
      [5, null],
      [5, null],
      [6, 1500],
      [7, 900],
    ],
  );
});
