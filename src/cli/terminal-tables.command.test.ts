import assert from 'node:assert/strict';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { packagePath } from '../common/paths.js';
import { failoverTables } from '../format/failover/table.js';
import { measurementTable } from '../format/measurement-table.js';
import { withDataset } from '../open/dataset.js';
import { summarise } from '../workflows/reproduce/summary.js';

const LONG_LINE = /^.{101}/m;
const LONG_TABLE_ROW = /^(?=.*\S {2}).{101}/m;

test('summary shows the study by default, in any folder, within 100 columns', async (context) => {
  const { stdout, stderr } = await runCli(['summary'], { cwd: temporaryFolder(context) });
  assert.match(stderr, /uses data\/shipped\/study/);
  assert.match(stdout, /9\.8% \(9\.4 to 10\.1\)/);
  assert.doesNotMatch(stdout, LONG_LINE);
});

test('dataset info shows the study by default, within 100 columns', async () => {
  const { stdout } = await runCli(['dataset', 'info']);
  assert.match(stdout, /^The five plots of dqlite\n/);
  assert.doesNotMatch(stdout, LONG_LINE);
});

test('the summary of reproduce fits 100 columns with three systems', async () => {
  assert.doesNotMatch(await withDataset(packagePath('data/shipped/three-systems'), summarise), LONG_LINE);
});

test('the tables of failover and check fit a terminal, and keep their rows whole in a pipe', (context) =>
  withDataset(packagePath('data/shipped/failover'), async (data) => {
    assert.match(await failoverTables(data), /^crash +down for 7\.2 s .* 0 of 3,320 +3,320 +10$/m);
    const { isTTY } = process.stdout;
    context.onTestFinished(() => void Object.assign(process.stdout, { isTTY }));
    process.stdout.isTTY = true;
    const tables = await failoverTables(data);
    assert.match(tables, /^crash +down for 7\.2 s \(6\.9 to 7\.6\) /m);
    assert.match(tables, /^crash +0 of 3,320 +3,320 +10$/m);
    assert.doesNotMatch(tables, LONG_TABLE_ROW);
    assert.doesNotMatch(await measurementTable(data), LONG_LINE);
  }));
