import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { test } from 'vitest';
import { figures } from '../../src/figures/index.js';
import { afterFile } from '../helpers/after-file.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { captionOf } from '../helpers/figures/five-plots.js';

const quota = (severity: number) =>
  ({
    scenario: 'quota',
    fault: 'Quota',
    target_role: 'leader',
    severity,
    severity_unit: 'cpus',
    inject_at_s: 0,
    fault_confirmed: true,
  }) as const;

/** 50 writes are due each second, for 20 s. With the smaller quota, each takes 2 s. */
const data = await openDatasetOfLoads(afterFile, {
  healthy: {},
  mild: { writeMs: 20, failing: { fromS: 1, toS: 2 }, run: quota(0.5) },
  hard: { writeMs: 2000, run: quota(0.05) },
});

test.for(['errors', 'latency-distribution'])(
  '%s shows the level that costs most, not the largest',
  async (name) => {
    assert.match(await captionOf(data, name, 'long'), /0\.05 CPU/);
  },
);

test('the CSV file of an open loop has the throughput that is drawn, however late', async () => {
  const figure = figures.find(({ name }) => name === 'leader-throughput')!;
  const rows = parse<Record<string, string>>(figure.tables!(await figure.query(data, {}))['csv']!, {
    columns: true,
    bom: true,
  });
  const ofWrites = rows.filter(
    (row) => row['configuration'] === 'hard' && row['kind'] === 'write' && !row['baseline'],
  );
  assert.deepEqual(Object.fromEntries(ofWrites.map((row) => [row['measure'], row['value']])), {
    answered: '45',
  });
});
