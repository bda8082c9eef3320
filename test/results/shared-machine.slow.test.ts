import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { control, withFault, withoutFault } from '../../collect/study/configurations.js';
import { ingest } from '../../src/ingest/ingest.js';
import { openDataset } from '../../src/open/dataset.js';
import { measuredSummaries } from '../../src/results/performance/summaries.js';
import { NOTES } from '../../src/vocabulary/notes.js';
import { summarise } from '../../src/workflows/reproduce/summary.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { type MadeUpSetting, writeStudyTrial } from '../helpers/data/made-up-study.js';
import { captionOf, specOf } from '../helpers/figures/five-plots.js';

interface MadeUpStudy {
  /** The load generator uses 0.3 cores beside these. */
  serverCores?: number;
  cpus?: string;
  columns?: object;
  only?: 'read' | 'write';
  /** The latency in each trial under a follower crash. That of the baseline is 10 ms. */
  faultMs?: readonly number[];
  controlMs?: number;
}

/** Three trials on three nodes, on a machine with two CPUs. */
async function studyOf(t: TestContext, study: MadeUpStudy) {
  const { serverCores, cpus, columns, only = 'write', faultMs = [10, 10, 10], controlMs = 10 } = study;
  const folder = temporaryFolder(t);
  const shared = { only, cpus, serverCores, loadCores: 0.3 };
  for (const [index, ms] of faultMs.entries()) {
    const settings: MadeUpSetting[] = [
      { ...shared, setting: withoutFault(9), latencyMs: () => 10 },
      { ...shared, setting: control(9), latencyMs: () => controlMs },
      { ...shared, setting: withFault({ kind: 'crash', role: 'follower' }), latencyMs: () => ms },
    ];
    await writeStudyTrial(folder, settings, {
      runtime: 'compose',
      host_cpus: 2,
      ...columns,
      trial: index + 1,
    });
  }
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });
  const data = await openDataset(join(folder, 'data'));
  t.onTestFinished(() => data.close());
  const summaries = await measuredSummaries(data);
  const faultsWith = (note: string) =>
    summaries.filter(({ notes }) => notes.includes(note)).map(({ fault }) => fault);
  return { data, faultsWith };
}

const budget = (cpus: number) => ({ node_settings: JSON.stringify({ cpus }) });
const GAIN = [7.6, 7.7, 7.8];

test.for<[string, MadeUpStudy, boolean]>([
  ['1.85 of 2 CPUs', { serverCores: 1.55 }, true],
  ['1.75 of 2 CPUs', { serverCores: 1.45 }, false],
  ['1.85 of the 2 CPUs that it may use', { serverCores: 1.55, cpus: '0,2', columns: { host_cpus: 8 } }, true],
  ['1.85 of 8 CPUs', { serverCores: 1.55, columns: { host_cpus: 8 } }, false],
  ['budgets that fit', { serverCores: 1.55, columns: budget(0.55) }, false],
  ['budgets that leave the load generator too little', { serverCores: 1.55, columns: budget(0.6) }, true],
  ['a host for each node', { serverCores: 1.55, columns: { runtime: 'hosts' } }, false],
])('the note on busy CPUs, for a baseline with %s', async ([, study, isNoted], t) => {
  const { faultsWith } = await studyOf(t, study);
  assert.deepEqual(faultsWith(NOTES.cpusShared), isNoted ? ['none'] : []);
});

test.for<[string, MadeUpStudy, boolean]>([
  ['a clear gain', { faultMs: GAIN }, true],
  ['a gain whose interval includes the baseline', { faultMs: [6, 8, 10], controlMs: 20 }, false],
  ['a gain that the control has too', { faultMs: GAIN, controlMs: 7.7 }, false],
  ['a gain on several hosts', { faultMs: GAIN, columns: { runtime: 'hosts' } }, false],
  ['a gain without a follower that was idle anyway', { faultMs: GAIN, only: 'read' }, false],
])('the note on a shared machine, for %s', async ([, study, isNoted], t) => {
  const { faultsWith } = await studyOf(t, study);
  assert.deepEqual(faultsWith(NOTES.machineShared), isNoted ? ['crash'] : []);
});

test('with a fixed flush time, the note on a gain blames only the CPUs', async (t) => {
  const { data } = await studyOf(t, { faultMs: GAIN, columns: { node_settings: '{"flush_ms":1}' } });
  const text = (await summarise(data)).replace(/\s/g, ' ');
  assert.match(text, /share one machine’s CPUs: nodes.cpus gives/);
  assert.doesNotMatch(text, /flush_ms/);
});

test.for<[string, MadeUpStudy, RegExp, RegExp]>([
  ['busy CPUs', { serverCores: 1.55 }, /over 90% of the CPUs.*nodes\.cpus/, /set\snodes\.cpus/],
  ['a shared machine', { faultMs: GAIN }, /artefact.*share one machine/, /share\sa\smachine/],
])('the summary, the figures and their captions have the note on %s', async ([, study, note, warning], t) => {
  const { data } = await studyOf(t, study);
  assert.match(await summarise(data), note);
  for (const figure of ['overview', 'follower-throughput']) {
    assert.match(JSON.stringify(await specOf(data, figure)), warning);
    assert.match(await captionOf(data, figure, 'short'), note);
    assert.match(await captionOf(data, figure, 'long'), note);
  }
});
