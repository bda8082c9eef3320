import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { FINDINGS_TABLES } from './index.js';

test('the severities of a fault stand from the mildest to the hardest', async () => {
  const rows = await withDataset(packagePath('data/reference'), FINDINGS_TABLES.faults.rows);
  const faults = rows
    .filter((row) => row['target'] === 'follower' && row['operation'] === 'reads')
    .map(({ fault }) => String(fault));
  assert.deepEqual(
    [...new Set(faults.flatMap((fault) => /^CPU limit, \S+ CPU/.exec(fault) ?? []))],
    ['CPU limit, 0.25 CPU', 'CPU limit, 0.1 CPU', 'CPU limit, 0.05 CPU', 'CPU limit, 0.02 CPU'],
  );
});

test.for(['reference', 'shipped/2022'])(
  'a claim of data/%s shows the same share as its fault',
  async (name) => {
    const [faults, claims] = await withDataset(packagePath('data', name), (data) =>
      Promise.all([FINDINGS_TABLES.faults.rows(data), FINDINGS_TABLES.claims.rows(data)]),
    );
    const hogs = faults.find(
      (row) => row['target'] === 'leader' && String(row['fault']).includes('3 CPU hogs'),
    );
    assert.deepEqual(
      claims.filter(({ ratio }) => ratio === '3 CPU hogs').map(({ here }) => here),
      [hogs?.['throughput'], hogs?.['mean latency']],
    );
  },
);

test('a claim compares within a session, because the machine was twice as fast in some', async () => {
  const rows = await withDataset(packagePath('data/reference'), FINDINGS_TABLES.claims.rows);
  const row = rows.find(({ ratio }) => ratio === '16 workers, compared with the usual number');
  const percent = Number.parseInt(String(row?.['here']), 10);
  assert.ok(percent > 85 && percent < 115, `${percent} %`);
});

test('an old baseline counts with all three trials, although two are only stored in the windows of faults', async () => {
  const rows = await withDataset(packagePath('data/reference'), FINDINGS_TABLES.performance.rows);
  assert.equal(
    rows.find(({ configuration }) => String(configuration).startsWith('No fault, kvreadwrite'))?.['trials'],
    3,
  );
});
