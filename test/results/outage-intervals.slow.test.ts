import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { readDataPackage, writeDataPackage } from '../../src/dataset/datapackage.js';
import type { Dataset } from '../../src/dataset/open.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset, withLateness } from '../../src/open/dataset.js';
import { STORED_TABLES } from '../../src/open/tables.js';
import { openExplorerData } from '../../src/pages/explore/database.js';
import { outageByRun } from '../../src/results/runs/run-outages.js';
import { subset } from '../../src/sharing/rewrite/subset.js';
import { verify } from '../../src/sharing/verify/verify.js';
import { writeFiles } from '../helpers/data/logs.js';
import { type Cleanup, temporaryFolder } from '../helpers/data/made-up-runs.js';
import { replaceInFile } from '../helpers/replace-in.js';

const FILE = 'results/outage_intervals.csv';
const OUTAGES = [
  [10, 13],
  [30, 32],
] as const;

/** Requests fail during `OUTAGES`, and take 0.6 s from second 20 to 24. */
async function datasetOfLog(context: Cleanup) {
  const lines = Array.from({ length: 5000 }, (_, i) => {
    const sentS = i / 100;
    const isDown = OUTAGES.some(([fromS, toS]) => sentS >= fromS && sentS < toS);
    return `${sentS},${sentS >= 20 && sentS < 24 ? 600 : 2},${isDown ? 'fail' : 'ok'}`;
  });
  const log = writeFiles(context, { 'a.csv': `due_s,latency_ms,outcome\n${lines.join('\n')}\n` });
  const out = join(temporaryFolder(context), 'data');
  await ingest({ paths: [log], out, fault: 'crash', injectAt: 10 });
  return out;
}

async function periodsOf(data: Dataset) {
  const [outage] = (await outageByRun(data)).values();
  return outage!.periods.map(({ fromS, toS }) => [Math.round(fromS), Math.round(toS)]);
}

async function removeFile(folder: string) {
  rmSync(join(folder, FILE));
  await writeDataPackage(folder, await readDataPackage(folder), STORED_TABLES);
}

test('the parts of an outage are read from their file, and verify recomputes them', async (context) => {
  const folder = await datasetOfLog(context);
  assert.deepEqual(await withDataset(folder, periodsOf), OUTAGES);
  const faults = await withDataset(folder, (data) =>
    data.query('select distinct fault_s from outage_intervals'),
  );
  assert.deepEqual(faults, [{ fault_s: 10 }]);
  assert.deepEqual(await verify(folder), []);

  replaceInFile(join(folder, FILE), /^a,2,30/m, 'a,2,29');
  await writeDataPackage(folder, await readDataPackage(folder), STORED_TABLES);
  assert.deepEqual((await withDataset(folder, periodsOf))[1], [29, 32]);
  assert.deepEqual(await verify(folder), [
    { file: FILE, problem: 'the row a, 2 differs from the recorded data' },
  ]);
});

test('a dataset from before that file has the same parts', async (context) => {
  const folder = await datasetOfLog(context);
  await removeFile(folder);
  assert.deepEqual(await withDataset(folder, periodsOf), OUTAGES);

  const explorer = await openExplorerData(folder);
  context.onTestFinished(() => explorer.close());
  assert.deepEqual((await explorer.select('select round(to_s) from outage_intervals order by part')).rows, [
    [13],
    [32],
  ]);
});

test.for([true, false])('the parts outlast the requests (stored before: %s)', async (isStored, context) => {
  const folder = await datasetOfLog(context);
  if (!isStored) await removeFile(folder);
  const [small, again] = [`${folder}-small`, `${folder}-again`];
  await subset(folder, small, { operationsOfTrials: 0 });
  await subset(small, again, { run: ['a'] });
  assert.deepEqual(await withDataset(again, (data) => data.query('from requests')), []);
  assert.deepEqual(await withDataset(again, periodsOf), OUTAGES);
});

test('a lower latency threshold finds parts that are not stored', async (context) => {
  const periods = await withLateness(await datasetOfLog(context), { afterS: 0.5 }, periodsOf);
  assert.deepEqual(
    periods.map(([fromS]) => fromS),
    [10, 20, 30],
  );
});
