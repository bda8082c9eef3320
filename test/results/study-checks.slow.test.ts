import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { control, withFault, withoutFault } from '../../collect/study/configurations.js';
import { ingest } from '../../src/ingest/ingest.js';
import { openDataset, withDataset } from '../../src/open/dataset.js';
import { measuredSummaries } from '../../src/results/performance/summaries.js';
import { NOTES } from '../../src/vocabulary/notes.js';
import { afterFile } from '../helpers/after-file.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { type MadeUpSetting, writeStudyTrial } from '../helpers/data/made-up-study.js';
import { cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, specOf } from '../helpers/figures/five-plots.js';
import { runCli } from '../helpers/run-cli.js';

const folder = temporaryFolder(afterFile);
for (const trial of [1, 2, 3]) {
  const settings: MadeUpSetting[] = [
    { setting: withoutFault(9), latencyMs: () => 2 },
    { setting: control(9), latencyMs: (kind) => (kind === 'read' ? 1.8 : 4) + trial / 10 },
    { setting: withFault({ kind: 'crash', role: 'follower' }), latencyMs: () => 10 },
    { setting: withoutFault(1), latencyMs: () => 3, idleMs: 1 },
    { setting: withoutFault(3), latencyMs: (_, __, round) => (round < 3 ? 50 : 200), sliceMs: 3000 },
    { setting: withoutFault(4), latencyMs: () => 100, sliceMs: 3000 },
  ];
  await writeStudyTrial(folder, settings, { trial, database: 'etcd', database_label: null });
}
await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
const data = await openDataset(join(folder, 'data'));
afterFile.onTestFinished(() => data.close());
const means = await measuredSummaries(data);
const flagged = (note: string) =>
  means
    .filter(({ notes }) => notes.includes(note))
    .map(({ fault, workers, kind }) => `${fault} ${workers} ${kind}`)
    .sort();

test('the control has its own row, is no baseline, and is flagged where it differs', async () => {
  assert.deepEqual(new Set(means.flatMap(({ baseline }) => baseline?.fault ?? [])), new Set(['none']));
  assert.deepEqual(flagged(NOTES.controlDiffers), ['healthy-control 9 write']);
  assert.match(
    cellTextsIn(await specOf(data, 'follower-throughput')).join(),
    /Control \(no fault\): 100%.*Crash: 20%/,
  );
});

test('workers that wait in the load generator are found by Little’s law', () => {
  assert.deepEqual(flagged(NOTES.generatorWaits), ['none 1 read', 'none 1 write']);
});

test('a falling rate and a p99 of few requests are flagged', () => {
  assert.deepEqual(flagged(NOTES.falling), ['none 3 read', 'none 3 write']);
  assert.ok(flagged(NOTES.fewRequests).includes('crash 9 read'));
  assert.ok(!flagged(NOTES.fewRequests).includes('none 9 read'));
});

test('a caption says whether a note is about reads or writes', async () => {
  assert.match(
    await captionOf(data, 'follower-throughput', 'long'),
    /not reliable \(Control \(no fault\), writes\)/,
  );
});

test('no note says that etcd’s followers are idle during reads', () => {
  assert.deepEqual(flagged(NOTES.idle), []);
});

test('every run stores its latency quantiles, which a subset keeps', async () => {
  const medians = `select distinct fault, since_due_ns / 1e6 as ms from latencies join runs using (run_id)
    where share = 0.5 and workers = 9 and fault <> 'healthy-control' order by ms`;
  const expected = [
    { fault: 'none', ms: 2 },
    { fault: 'crash', ms: 10 },
  ];
  assert.deepEqual(await data.query(medians), expected);
  assert.match(JSON.stringify(await specOf(data, 'latency-distribution')), /Crash/);
  const out = join(folder, 'part');
  await runCli(['dataset', 'subset', data.folder, '--scenario', 'no-fault,crash-follower', '--out', out]);
  assert.deepEqual(await withDataset(out, (part) => part.query(medians)), expected);
});

test('a fault that only shows under writes keeps its confirmed writes', async (context) => {
  const own = temporaryFolder(context);
  const runs = (['disk-slow', 'cpu-limit'] as const).flatMap((kind) =>
    (['read', 'write'] as const).map((only) => ({
      setting: { ...withFault({ kind, role: 'follower', amount: 1 }), name: `${kind}-${only}` },
      severity: 1,
      only,
      lacksEvidence: only === 'read',
      latencyMs: () => 10,
    })),
  );
  await writeStudyTrial(own, runs, { trial: 1 });
  await ingest({ paths: [join(own, 'captures')], out: join(own, 'data') });
  const kept = await withDataset(join(own, 'data'), measuredSummaries);
  assert.deepEqual(
    kept.map(({ fault, kind, fault_confirmed }) => `${fault} ${kind} ${fault_confirmed}`).sort(),
    ['cpu-limit read false', 'cpu-limit write true', 'disk-slow write true'],
  );
});
