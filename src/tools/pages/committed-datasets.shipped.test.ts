import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { doubtOfLength } from '../../format/caveats.js';
import { withDataset } from '../../open/dataset.js';
import { isCurrentSql } from '../../results/core/result.js';
import { limitedRuns } from '../../results/derived/limits.js';
import { RESULT_TABLES } from '../../results/store/tables.js';
import { verify } from '../../sharing/verify/verify.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';

for (const name of COMMITTED_DATASETS) {
  const data = `data/${name}`;
  test(`who receives ${data} finds it sound`, async () => {
    assert.deepEqual(await verify(packagePath(data)), []);
  });

  test(`plain counts agree with each outage in ${data}`, async () => {
    const runs = await withDataset(packagePath(data), limitedRuns);
    const doubts = runs.flatMap((run) => (doubtOfLength(run) ? `${run.run_id}: ${doubtOfLength(run)}` : []));
    assert.deepEqual(doubts, []);
  });
}

// `verify` computes the results again and compares every value, but it skips a table with outdated rows. The other datasets have such
// rows, for runs whose requests are not stored
for (const name of [
  'known-bugs',
  'shipped/databases',
  'shipped/example',
  'shipped/failover',
  'shipped/restarts',
  'shipped/severity',
  'shipped/study',
  'shipped/three-systems',
]) {
  const data = `data/${name}`;
  test(`the results in ${data} are current, so that they are compared`, async () => {
    await withDataset(packagePath(data), async (dataset) => {
      for (const result of RESULT_TABLES) {
        const outdated = `SELECT DISTINCT definition FROM stored_${result.name} WHERE NOT ${isCurrentSql(result)}`;
        assert.deepEqual(await dataset.query(outdated), [], result.name);
      }
    });
  });
}
