import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { withDataset } from '../../src/open/dataset.js';
import { leftOutWarning } from '../../src/results/derived/left-out.js';

test('a query on the requests of a study warns that most runs have only totals', async () => {
  await withDataset(packagePath('data/shipped/study'), async (data) => {
    assert.match(String(await leftOutWarning(data, 'from requests')), /only 3 of its .* performance/);
    assert.equal(await leftOutWarning(data, 'from performance'), undefined);
  });
});
