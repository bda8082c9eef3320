import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import type { MadeUpLoad } from '../../test/helpers/data/made-up-client.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { readDataPackage, writeDataPackage } from '../dataset/datapackage.js';
import { literal, openDuck } from '../dataset/duck.js';
import { withDataset } from '../open/dataset.js';
import { STORED_TABLES } from '../open/tables.js';
import { rewrite } from '../sharing/rewrite/rewrite.js';
import { upgrade } from '../sharing/rewrite/upgrade.js';
import { verify } from '../sharing/verify/verify.js';
import { NOTES } from '../vocabulary/notes.js';

/** 50 reads/s. The fault is planned from 5 to 15 s, and begins at 5.1 s. Nothing is answered from then until `toS`. */
const stalled = (scenario: string, toS: number): MadeUpLoad => ({
  outage: { fromS: 5.1, toS },
  run: { scenario, fault: 'pause', target_role: 'follower', inject_at_s: 5, lift_at_s: 15 },
});
const current = await openDatasetOfLoads(afterFile, {
  baseline: {},
  frozen: stalled('frozen', 15),
  harmless: stalled('harmless', 5.1),
});

/** Stores the runs as release 0.5.0 did: their windows last until 15.1 s, when all 500 reads have succeeded. */
async function storeWithOverrun(
  kept: 'requests' | 'time series' | 'neither',
  source = current,
): Promise<string> {
  const folder = join(temporaryFolder(afterFile), 'data');
  const description = await readDataPackage(source.folder);
  await rewrite([source.folder], folder, {
    describe: () => description,
    keepsRequests: () => kept === 'requests',
  });
  using duck = await openDuck();
  const update = (file: string, change: string) => {
    const path = literal(join(folder, 'results', file));
    return duck.connection.run(
      `CREATE OR REPLACE TABLE rows AS FROM ${path}; UPDATE rows SET ${change}; COPY rows TO ${path}`,
    );
  };
  await update(
    'service_levels.csv',
    'seconds = 10, served = 500, offered = 500, ok = 500, definition = 1 WHERE from_s = 5',
  );

  if (kept === 'neither') await update('seconds.parquet', 'served = NULL');
  await writeDataPackage(folder, description, STORED_TABLES);
  return folder;
}

const readsOf = (folder: string, run: string) =>
  withDataset(folder, async (data) => {
    const [row] = await data.query(
      `SELECT seconds, throughput_per_s, contains(note, $note) IS TRUE AS is_explained FROM performance WHERE run_id = $run AND kind = 'read'`,
      { run, note: NOTES.withdrawn },
    );
    return row;
  });

test.for([
  ['requests', { seconds: 9.9, throughput_per_s: 0, is_explained: false }],
  ['time series', { seconds: 9, throughput_per_s: 0, is_explained: false }],
  ['neither', { seconds: 10, throughput_per_s: null, is_explained: true }],
] as const)(
  'a stored window that overran the lift is corrected, with %s stored',
  async ([kept, expected]) => {
    const folder = await storeWithOverrun(kept);
    if (kept === 'requests') assert.deepEqual(await verify(folder), []);
    assert.deepEqual(await readsOf(folder, 'frozen'), expected);
    assert.equal((await readsOf(folder, 'harmless'))?.['throughput_per_s'], 50);

    await upgrade(folder);
    assert.deepEqual(await readsOf(folder, 'frozen'), expected);
    assert.deepEqual(await verify(folder), []);
  },
);

test('a window is also corrected in a dataset without a baseline', async (context) => {
  const onlyFault = await openDatasetOfLoads(context, { frozen: stalled('frozen', 15) });
  const reads = await readsOf(await storeWithOverrun('requests', onlyFault), 'frozen');
  assert.equal(reads?.['throughput_per_s'], 0);
});
