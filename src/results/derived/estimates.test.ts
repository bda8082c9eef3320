import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../../common/paths.js';
import { openDataset } from '../../open/dataset.js';
import { ESTIMATES, type EstimateRow } from './estimates.js';

const data = await openDataset(packagePath('data/shipped/example'));
afterAll(() => data.close());

test('one line of SQL finds the number in a figure', async () => {
  const rows = await data.query<EstimateRow>(
    `SELECT * FROM estimates WHERE fault = 'cpu-contention' AND severity = 3 AND measure = 'served' AND kind = 'read' AND baseline IS NOT NULL`,
  );
  const [{ value, trials, baseline, method }] = rows as [EstimateRow];
  assert.equal(value!.toFixed(2), '0.29', 'as its page and its figures have it');
  assert.deepEqual([trials, baseline, method], [10, 'load-reads-w09-t1', 'mean']);
});

test('every ratio and its divisor are those of performance_summary', async () => {
  const rows = await data.query<{ differs: boolean | null }>(
    `SELECT greatest(abs(e.value / ratio - 1), abs(e.high / ratio_ci_high - 1), abs(e.without / baseline_mean - 1)) > 1e-9
       OR e.value IS NULL AS differs
     FROM performance_summary s LEFT JOIN (
       SELECT estimates.*, setting, replace(measure, 'answered', 'throughput_per_s') AS metric
       FROM estimates JOIN performance p ON configuration = run_id AND estimates.kind = p.kind
       WHERE estimates.baseline IS NOT NULL AND claim IS NULL
     ) e USING (setting, kind, metric)
     WHERE ratio IS NOT NULL AND metric <> 'p50_ms' AND s.setting NOT LIKE 'Crash, leader%'`,
  );
  assert.ok(rows.length > 30);
  assert.deepEqual(new Set(rows.map(({ differs }) => differs)), new Set([false]));
});

test('stored estimates equal those that are computed for an older dataset', async (context) => {
  const folder = temporaryFolder(context);
  cpSync(packagePath('data/shipped/example'), folder, { recursive: true });
  rmSync(join(folder, ESTIMATES.file));
  const described = join(folder, 'datapackage.json');
  const { resources, ...rest } = JSON.parse(readFileSync(described, 'utf8'));
  const others = resources.filter(({ path }: { path: string }) => path !== ESTIMATES.file);
  writeFileSync(described, JSON.stringify({ ...rest, resources: others }));
  const older = await openDataset(folder);
  context.onTestFinished(() => older.close());
  const all = 'SELECT * FROM estimates ORDER BY ALL';
  const stored = await data.query(all);
  assert.ok(stored.length > 0);
  assert.deepEqual(await older.query(all), stored);
});

test('a fault that takes the leader away has neither throughput nor ratios', async () => {
  const rows = await data.query<{ measure: string }>(
    `SELECT DISTINCT measure FROM estimates WHERE configuration LIKE 'crash-leader%' AND kind <> 'all' ORDER BY ALL`,
  );
  assert.deepEqual(
    rows.map(({ measure }) => measure),
    ['fail', 'ok', 'unknown', 'dropped'].sort(),
  );
});
