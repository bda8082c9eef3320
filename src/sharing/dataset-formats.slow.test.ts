import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../common/paths.js';
import { pack } from './pack.js';
import { unpack } from './unpack.js';
import { verify } from './verify/verify.js';

/** Two runs of the first release, one of them without its operations. */
const DATASET_1 = packagePath('test', 'fixtures', 'dataset-1');

test('a dataset of format 1 is sound, and can be packed and unpacked', async (context) => {
  const folder = temporaryFolder(context);
  assert.deepEqual(await verify(DATASET_1), []);
  await pack(DATASET_1, join(folder, 'first.tar'), async () => '# A dataset\n');
  const { resources } = await unpack(join(folder, 'first.tar'), join(folder, 'theirs'));
  assert.ok(resources.some(({ path }) => path === 'tallies.csv'));
});
