import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { parseLicences } from '../../src/dataset/licence.js';
import { COMMITTED_DATASETS } from '../../src/tools/pages/committed-datasets.js';

test('the shipped datasets are under CC BY by choice, and have no empty list of authors', () => {
  for (const name of COMMITTED_DATASETS) {
    const { licenses, contributors } = JSON.parse(
      readFileSync(packagePath('data', name, 'datapackage.json'), 'utf8'),
    );
    assert.deepEqual(licenses, parseLicences('CC-BY-4.0'), name);
    assert.notDeepEqual(contributors, [], name);
  }
});
