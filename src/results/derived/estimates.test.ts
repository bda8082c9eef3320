import assert from 'node:assert/strict';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { literal } from '../../dataset/duck.js';
import { openDataset } from '../../open/dataset.js';
import { ESTIMATES } from './estimates.js';

const data = await openDataset(packagePath('data/shipped/example'));
afterAll(() => data.close());

test('one line of SQL finds the number in a figure', async () => {
  const rows = await data.query(
    `SELECT round(ratio, 2) AS ratio, trials FROM performance_summary WHERE fault = 'cpu-contention' AND severity = 3 AND metric = 'throughput_per_s' AND kind = 'read'`,
  );
  assert.deepEqual(rows, [{ ratio: 0.29, trials: 10 }]);
});

test('the file has the rows that a query gives', async () => {
  const columns = 'configuration, kind, measure, round(value, 9) AS value, trials';
  const file = literal(join(data.folder, ESTIMATES.file));
  const stored = await data.query(`SELECT ${columns} FROM read_csv(${file}) ORDER BY ALL`);
  assert.ok(stored.length > 0);
  assert.deepEqual(await data.query(`SELECT ${columns} FROM estimates ORDER BY ALL`), stored);
});

test('it has outcomes and outages, and leaves throughput and latency to performance_summary', async () => {
  const rows = await data.query<{ measure: string }>('SELECT DISTINCT measure FROM estimates ORDER BY ALL');
  const measures = rows.map(({ measure }) => measure);
  for (const measure of ['disruption_s', 'fail', 'lost_writes'])
    assert.ok(measures.includes(measure), measure);
  for (const measure of ['answered', 'served', 'mean_ms', 'p99_ms'])
    assert.ok(!measures.includes(measure), measure);
});
