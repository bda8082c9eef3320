import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { openClientDataset, openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { packagePath } from '../common/paths.js';
import { datasetInfo } from './dataset-info.js';

test('info gives an overview of a dataset', async (context) => {
  const { data } = await madeUpDataset(context);
  const text = await datasetInfo(data);
  assert.match(text, /3 runs, 70,041 operations of dqlite-benchmark, \d/);
  assert.match(text, /crash-leader +crash/);
  assert.ok(text.split('\n').length < 40);
});

test('info counts the outcomes of requests', async (context) => {
  const data = await openClientDataset(context);
  const text = await datasetInfo(data.folder);
  const [attempts] = await data.query('select count(*) as n from attempts');
  assert.match(
    text,
    new RegExp(`runs, ${Number(attempts!['n']).toLocaleString('en-US')} attempts of the client, `),
  );
  assert.doesNotMatch(text, /benchmark/);
  const [write] = await data.query(
    "select sum(offered)::bigint as due, sum(ok)::bigint as ok from seconds where kind = 'write'",
  );
  assert.match(text, new RegExp(`write +${write!['due']} +${write!['ok']} `));
});

test('info fits 100 columns without breaking a scenario name', async () => {
  const text = await datasetInfo(packagePath('data/shipped/study'));
  assert.doesNotMatch(text, /.{101}/);
  assert.match(text, /^network-delay-follower /m);
});

test('info uses the singular for one run and one CPU hog', async (context) => {
  const run = {
    fault: 'cpu-contention',
    target_role: 'leader',
    severity: 1,
    severity_unit: 'burners',
  } as const;
  const data = await openDatasetOfLoads(context, { busy: { durationS: 2, perS: 10, run } });
  const text = await datasetInfo(data.folder);
  assert.match(text, /^1 run, /m);
  assert.match(text, / 1 CPU hog /);
});

test('info says so if no run has a date', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(folder, { 'totals.csv': 'clients,throughput\n1,100\n2,180\n' });
  const out = join(folder, 'data');
  await runCli(['ingest', join(folder, 'totals.csv'), '--out', out]);
  assert.match(await datasetInfo(out), /^Dates: not recorded$/m);
});
