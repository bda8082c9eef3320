import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { lockForWriting } from '../common/write-with-lock.js';
import { merge } from '../sharing/rewrite/merge.js';
import { unpack } from '../sharing/unpack.js';
import { backupOf } from './backup.js';
import { createDataset } from './create.js';
import { readDataPackage } from './datapackage.js';
import { findDataset } from './places.js';

const fail = async () => assert.fail('no new dataset');

test('whatever meets a dataset that a killed command had moved aside puts it back', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  symlinkSync('data', join(folder, 'link'), 'junction');
  const uses = [
    () => readDataPackage(data),
    () => readDataPackage(join(folder, 'link')),
    () => assert.equal(findDataset(data), data),
    () => assertUserError(merge([], data), /has a dataset already/),
    () => assertUserError(unpack(process.execPath, data), /exists already/),
    () => assert.rejects(createDataset(data, fail), /no new dataset/),
    () => {
      mkdirSync(data);
      return assert.rejects(createDataset(data, fail), /no new dataset/);
    },
  ];
  for (const backup of [backupOf(data), `${data}.old.4194305-720d8e90.tmp`]) {
    for (const use of uses) {
      renameSync(data, backup);
      await use();
      assert.deepEqual(readdirSync(folder).sort(), ['data', 'in', 'link'], String(use));
      assert.ok(readdirSync(data).includes('runs.csv'));
    }
  }
});

test('a backup stays while its command runs, and goes once the new dataset is in place', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  renameSync(data, backupOf(data));
  const unlock = lockForWriting(data);
  await assertUserError(readDataPackage(data), /is being written by another process/);
  unlock();
  cpSync(backupOf(data), data, { recursive: true });
  await assert.rejects(createDataset(data, fail), /no new dataset/);
  assert.deepEqual(readdirSync(folder).sort(), ['data', 'in']);
});
