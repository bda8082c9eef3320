import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { openDataset } from '../open/dataset.js';
import { type Row, TABLES } from './old-names.js';

/** Two runs of the first release. The second has no operations. */
const DATASET_1 = packagePath('test', 'fixtures', 'dataset-1');

test('queries can use the names of the first release', async (context) => {
  const data = await openDataset(DATASET_1);
  context.onTestFinished(() => data.close());
  const [run] = await data.query<Row<'runs'>>('select * from runs order by run_id');
  assert.equal(run!.fault_proven, true);
  assert.equal(run!.flags, 'writes_disagree;other_cpu');
  assert.match(run!.fault_evidence!, /^raft1: throttled share 0\.\d+ share$/);
  const tallies = 'select run_id, outcome, error_class, n from tallies order by n';
  const run_id = 'limited-leader-0.02cpus-w01-bookworm-t2';
  assert.deepEqual(await data.query(tallies), [
    { run_id, outcome: 'ok', error_class: null, n: 30 },
    { run_id, outcome: 'ok', error_class: null, n: 44 },
  ]);
  assert.deepEqual(await data.query('select sum(n)::int as n from counts'), [{ n: 148 }]);
});

test('former tables that have become results are found by name, but are not listed twice', () => {
  assert.equal(TABLES.percentiles.file, 'results/percentiles.parquet');
  assert.ok(TABLES.tallies.columns.some(({ name }) => name === 'error_class'));
  assert.deepEqual(Object.keys(TABLES).includes('percentiles'), false);
});

test('the column `database` still lists the built-in databases', () => {
  const columns: readonly { name: string; oneOf?: readonly string[] }[] = TABLES.runs.columns;
  assert.ok(columns.find(({ name }) => name === 'database')?.oneOf?.includes('postgres-sync'));
});
