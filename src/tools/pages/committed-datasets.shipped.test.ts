import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { verify } from '../../sharing/verify/verify.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';

for (const name of COMMITTED_DATASETS) {
  const data = `data/${name}`;
  test(`who receives ${data} finds it sound`, async () => {
    assert.deepEqual(await verify(packagePath(data)), []);
  });
}
