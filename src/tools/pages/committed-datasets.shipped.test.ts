import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { faultsOf } from '../../figures/parts/faults/choice.js';
import { rowLabels } from '../../figures/parts/faults/labels.js';
import { plotOf } from '../../figures/parts/faults/query.js';
import { faultRows } from '../../figures/parts/faults/rows.js';
import { doubtOfLength } from '../../format/caveats.js';
import { withDataset } from '../../open/dataset.js';
import { TIDY_TABLES } from '../../open/tables.js';
import { isCurrentSql } from '../../results/core/result.js';
import { limitedRuns } from '../../results/derived/limits.js';
import { RESULT_TABLES } from '../../results/store/tables.js';
import { staleTidyFiles } from '../../sharing/verify/tidy-files.js';
import { verify } from '../../sharing/verify/verify.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';

for (const name of COMMITTED_DATASETS) {
  const data = `data/${name}`;
  test(`who receives ${data} finds it sound`, async () => {
    assert.deepEqual(await verify(packagePath(data)), []);
  });

  test(`${data} has current tidy tables (mend with: npm run dataset -- upgrade ${data})`, async () => {
    for (const { file, columns } of TIDY_TABLES)
      assert.ok(
        readFileSync(packagePath(data, file), 'utf8').startsWith(`${columns.map((column) => column.name)}\n`),
      );
    assert.deepEqual(await staleTidyFiles(packagePath(data)), []);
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
  'shipped/disks',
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

test.for(['leader-lost', 'slow-follower', 'shipped/example', 'shipped/severity', 'shipped/three-systems'])(
  'performance in data/%s has the names and the order of the figures',
  async (name) => {
    await withDataset(packagePath('data', name), async (dataset) => {
      const table = await dataset.query<{ run_id: string; label: string }>('FROM performance');
      for (const role of ['leader', 'follower'] as const) {
        const faults = plotOf(await faultsOf(dataset), { role, quantities: ['throughput'] });
        const figureRows = faults ? faultRows(faults, rowLabels(faults)) : [];
        const labelByRun = new Map(
          figureRows.flatMap(({ label, items }) =>
            items.flatMap(({ trials }) => trials.map(({ run_id }) => [run_id, label] as const)),
          ),
        );
        const drawn = table.filter(({ run_id }) => labelByRun.has(run_id));
        for (const { run_id, label } of drawn) assert.equal(label, labelByRun.get(run_id), run_id);
        const labels = [...new Set(drawn.map(({ label }) => label))];
        assert.deepEqual(
          labels,
          [...new Set(labelByRun.values())].filter((label) => labels.includes(label)),
        );
      }
    });
  },
);
