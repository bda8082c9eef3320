import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../../../src/common/paths.js';
import { ingest } from '../../../src/ingest/ingest.js';
import { withDataset } from '../../../src/open/dataset.js';
import { impactByRun } from '../../../src/results/derived/impacts.js';
import { subset } from '../../../src/sharing/rewrite/subset.js';
import { afterFile } from '../../helpers/after-file.js';
import { writeFiles } from '../../helpers/data/logs.js';
import { runCli } from '../../helpers/run-cli.js';

/** 40 requests a second for 300 s. `respond` returns the latency and the outcome. */
function log(respond: (s: number) => string): string {
  const rows = Array.from({ length: 12_000 }, (_, i) => `${i / 40},${respond(i / 40)}\n`);
  return `due_s,latency_ms,outcome\n${rows.join('')}`;
}

const folder = writeFiles(afterFile, {
  'stays-slow.csv': log((s) => (s < 20 ? '2,ok' : s < 27 ? '2,fail' : '200,ok')),
  'dead-backend.csv': log((s) => (s >= 20 && s <= 110 && s % 1 === 0 ? '2,fail' : '2,ok')),
  'rare-stalls.csv': log((s) => `${s % 60 >= 30 && s % 60 < 33 ? 1500 : 2},ok`),
});
const data = join(folder, '../data');
await ingest({ paths: [folder], out: data, fault: 'crash', injectAt: 20 });

test.for<[string, number, RegExp]>([
  ['stays-slow', 0, /stays-slow +down for 7\.0 s +0 % → 0 % +2 ms → 200 ms +not measured/],
  ['dead-backend', 1, /failed for 90 s, expected at most 10 s\n +the outage was from 20\.0 to 110\.0 s/],
  ['rare-stalls', 1, /stalls about every 60 s.* 180 s before the fault/],
])('check prints what it measured in “%s”', async ([run, status, expected]) => {
  const { exitCode, stdout } = await runCli([
    'check',
    '--data',
    data,
    '--run',
    run,
    '--max-disruption',
    '10s',
  ]);
  assert.match(stdout, expected);
  assert.equal(exitCode, status);
});

test('a run without requests keeps all that 0.5.0 stored of its outage', async () => {
  const trimmed = join(folder, '../trimmed');
  await subset(data, trimmed, { operationsOfTrials: 0 });
  await assertKeepsImpactOfVersion4(trimmed);
});

test('the runs of a study of 0.5.0 that have only totals get no outage', async () => {
  const study = join(folder, '../study');
  cpSync(packagePath('data/shipped/study'), study, { recursive: true });
  await assertKeepsImpactOfVersion4(study);
});

async function assertKeepsImpactOfVersion4(dataset: string): Promise<void> {
  const current = await withDataset(dataset, impactByRun);
  const stored = join(dataset, 'results/impact.csv');
  writeFileSync(stored, readFileSync(stored, 'utf8').replace(/,\d+$/gm, ',4'));
  assert.deepEqual(await withDataset(dataset, impactByRun), current);
}
