import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../common/paths.js';
import { isShipped } from '../compat/write-former-results.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { subset } from './rewrite/subset.js';
import { upgrade } from './rewrite/upgrade.js';
import { verify } from './verify/verify.js';

const FILES = [
  ...['availability', 'client_windows', 'outages', 'outcomes', 'steady', 'windows'].map(
    (name) => `${name}.csv`,
  ),
  ...['percentiles', 'response_times', 'service'].map((name) => `${name}.parquet`),
].map((name) => `results/${name}`);

const { data } = await madeUpDataset(afterFile);

async function assertHasFormerResults(folder: string) {
  const listed = (await readDataPackage(folder)).resources.map(({ path }) => path);
  assert.deepEqual(
    FILES.filter((file) => !listed.includes(file)),
    [],
  );
  assert.deepEqual(await verify(folder), []);
}

test('ingest writes the files of former results, and upgrade keeps them', async (t) => {
  await assertHasFormerResults(data);
  assert.match(
    readFileSync(join(data, 'results/outcomes.csv'), 'utf8'),
    /^run_id,op,outcome,.*\n.*,query,ok,/s,
  );
  const copy = join(temporaryFolder(t), 'copy');
  cpSync(data, copy, { recursive: true });
  await upgrade(copy);
  for (const file of FILES)
    assert.deepEqual(readFileSync(join(copy, file)), readFileSync(join(data, file)), file);
});

test('a subset without requests has them', async (t) => {
  const out = join(temporaryFolder(t), 'small');
  await subset(data, out, { operationsOfTrials: 0 });
  await assertHasFormerResults(out);
});

test('upgrade adds them to a dataset that lacks them', async (t) => {
  const copy = join(temporaryFolder(t), 'copy');
  cpSync(packagePath('data/known-bugs'), copy, { recursive: true });
  assert.ok(!existsSync(join(copy, FILES[0]!)));
  await upgrade(copy);
  await assertHasFormerResults(copy);
});

test('only the datasets that git keeps go without them', () => {
  const kept = [...readFileSync(packagePath('.gitignore'), 'utf8').matchAll(/^!(data\/.*)\/$/gm)];
  assert.ok(kept.length > 10);
  for (const [, folder] of kept) assert.ok(isShipped(packagePath(folder!)), folder);
  assert.ok(isShipped(packagePath('data/shipped/example')));
  for (const folder of [packagePath('data/quick'), data]) assert.ok(!isShipped(folder), folder);
});
