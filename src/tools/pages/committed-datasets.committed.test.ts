import assert from 'node:assert/strict';
import { packagePath } from '../../common/paths.js';
import { verify } from '../../sharing/verify/verify.js';
import { testOnce } from '../testing/test-once.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';

for (const name of COMMITTED_DATASETS) {
  const data = `data/${name}`;
  testOnce(`who receives ${data} finds it sound`, { code: [import.meta.url], files: [data] }, async () => {
    assert.deepEqual(await verify(packagePath(data)), []);
  });
}
