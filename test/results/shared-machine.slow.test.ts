import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { control, withFault, withoutFault } from '../../collect/study/configurations.js';
import { packagePath } from '../../src/common/paths.js';
import { openingOf } from '../../src/format/findings/opening.js';
import { setupParagraph } from '../../src/format/setup/paragraph.js';
import { setupTable } from '../../src/format/tables/setup.js';
import { ingest } from '../../src/ingest/ingest.js';
import { plot } from '../../src/notebook/plot/plot.js';
import { openDataset, withDataset } from '../../src/open/dataset.js';
import { measuredSummaries } from '../../src/results/performance/summaries.js';
import { staleTidyFiles } from '../../src/sharing/verify/tidy-files.js';
import { NOTES } from '../../src/vocabulary/notes.js';
import { compare } from '../../src/workflows/compare/compare.js';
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
const OWN_DISKS = { node_settings: '{"flush_ms":1}' };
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
  ['writes on 1.3 of 2 CPUs', { serverCores: 1, columns: OWN_DISKS }, true],
  ['writes on 1.1 of 2 CPUs', { serverCores: 0.8, columns: OWN_DISKS }, false],
  ['reads on 1.3 of 2 CPUs', { serverCores: 1, columns: OWN_DISKS, only: 'read' }, false],
  ['writes to a real disk', { serverCores: 1 }, false],
])('the note on CPUs that emulated disks need too, for %s', async ([, study, isNoted], t) => {
  const { faultsWith } = await studyOf(t, study);
  assert.deepEqual(faultsWith(NOTES.cpusSharedWithDisks), isNoted ? ['none'] : []);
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

const MIXED = { client_settings: '{"mix":{"read":0.9,"write":0.1}}' };

test.for<[string, MadeUpStudy, boolean]>([
  ['writes on one disk', {}, true],
  ['writes of processes', { columns: { runtime: 'process' } }, true],
  ['the reads of a mix', { only: 'read', columns: MIXED }, true],
  ['reads alone', { only: 'read' }, false],
  ['emulated disks', { columns: OWN_DISKS }, false],
  ['several hosts', { columns: { runtime: 'hosts' } }, false],
])('whether a follower’s ratio is marked as not independent, for %s', async ([, study, isMarked], t) => {
  const { faultsWith } = await studyOf(t, study);
  assert.deepEqual(faultsWith(NOTES.sharedDisk), isMarked ? ['crash'] : []);
});

const LOSS = [19.9, 20, 20.1];

test('a follower’s loss is a finding on independent disks, and only a remark on a shared one', async (t) => {
  const independent = await studyOf(t, { faultMs: LOSS, columns: OWN_DISKS });
  const shared = await studyOf(t, { faultMs: LOSS });
  const effect = /write throughput is 50.0% of the baseline/;

  assert.equal((await openingOf(independent.data)).tiles.length, 1);
  assert.match(await captionOf(independent.data, 'follower-throughput', 'long'), effect);
  const { tiles, text } = await openingOf(shared.data);
  assert.deepEqual(tiles, []);
  assert.match(text, /leaves 50.0% of the write throughput, but .* not independent/);
  assert.doesNotMatch(await captionOf(shared.data, 'follower-throughput', 'long'), effect);
});

test('on a shared disk, the opening does not call a follower’s fault harmless', async (t) => {
  const independent = await studyOf(t, { columns: OWN_DISKS });
  const shared = await studyOf(t, {});
  assert.match((await openingOf(independent.data)).text, /^No fault on a follower lowers throughput/);
  assert.equal(
    (await openingOf(shared.data)).text,
    'A follower’s write ratios are not independent where nodes shared a disk.',
  );
});

test.for<[MadeUpStudy, string, RegExp]>([
  [{}, 'one real disk for all nodes', /Disks: shared/],
  [{ columns: OWN_DISKS }, 'independent, emulated with 1 ms per flush', /Disks: emulated/],
  [{ columns: { runtime: 'hosts' } }, 'real, one on each host', /Disks: separate/],
])('the setup and the captions of %j name the disks', async ([study, disks, briefly], t) => {
  const { data } = await studyOf(t, study);
  assert.match(await captionOf(data, 'follower-throughput', 'short'), briefly);
  const rows = await setupTable.rows(data);
  assert.equal(rows.find(({ item }) => item === 'Disks')?.value, disks);
  for (const text of [await setupParagraph(data), await captionOf(data, 'follower-throughput', 'long')])
    assert.ok(text.replace(/\s/g, ' ').includes(disks), text);
});

test('compare and a notebook’s plot of ratios warn of a shared disk', async (t) => {
  const independent = await studyOf(t, { columns: OWN_DISKS });
  const shared = await studyOf(t, { faultMs: LOSS });
  const out = temporaryFolder(t);
  const { text } = await compare([independent.data.folder, shared.data.folder], { margin: 0.1, out });
  assert.match(text, /in B, a follower’s write ratios are not independent/);

  const options = { mark: 'bar', x: 'throughput_per_s', y: 'fault', baseline: 'none' } as const;
  const plotOf = async ({ data }: typeof shared) =>
    JSON.stringify((await plot(await data.query('from performance'), options)).spec);
  assert.match(await plotOf(shared), /not independent/);
  assert.doesNotMatch(await plotOf(independent), /not independent/);
});

test('a system on emulated disks keeps its result beside one on a shared disk', async (t) => {
  const independent = await studyOf(t, { columns: OWN_DISKS });
  const shared = await studyOf(t, { faultMs: GAIN, columns: { database: 'etcd', campaign: 'other' } });
  const out = join(temporaryFolder(t), 'both');
  await ingest({ paths: [independent, shared].map(({ data }) => join(data.folder, '../captures')), out });
  const { text } = await withDataset(out, openingOf);
  assert.match(text, /where nodes shared a disk\. Among the usable ratios, no fault on a follower lowers/);
});

test('studies with and without a CPU budget are compared, with a warning', async (t) => {
  const free = await studyOf(t, { columns: OWN_DISKS });
  const limited = await studyOf(t, {
    faultMs: LOSS,
    columns: { node_settings: '{"flush_ms":1,"cpus":0.5}' },
  });
  const out = temporaryFolder(t);
  const { text, isWorse } = await compare([free.data.folder, limited.data.folder], { margin: 0.1, out });
  assert.match(text, /warning: A has no CPU budget, and B has nodes.cpus: 0.5/);
  assert.ok(isWorse);
});

test('curves of severities have one line on a shared disk', async () => {
  const textOf = (name: string, figure: string) =>
    withDataset(packagePath(`data/shipped/${name}`), async (data) =>
      JSON.stringify(await specOf(data, figure)),
    );
  assert.equal((await textOf('severity', 'severity-levels')).match(/not independent/g)?.length, 1);
  assert.doesNotMatch(await textOf('disks', 'disk-delay-follower-levels'), /not independent/);
});

test('a stored table without the note on a shared disk still verifies', async (t) => {
  const { data } = await studyOf(t, { faultMs: GAIN });
  for (const file of ['performance.csv', 'performance_summary.csv']) {
    const text = readFileSync(join(data.folder, file), 'utf8');
    assert.ok(text.includes(NOTES.sharedDisk));
    writeFileSync(join(data.folder, file), text.replaceAll(new RegExp(`; ${NOTES.sharedDisk}`, 'g'), ''));
  }
  assert.deepEqual(await staleTidyFiles(data.folder), []);
});

test('with a fixed flush time, the note on a gain blames only the CPUs', async (t) => {
  const { data } = await studyOf(t, { faultMs: GAIN, columns: OWN_DISKS });
  const text = (await summarise(data)).replace(/\s/g, ' ');
  assert.match(text, /share one machine’s CPUs: nodes.cpus gives/);
  assert.doesNotMatch(text, /flush_ms/);
});

test.for<[string, MadeUpStudy, RegExp, RegExp]>([
  [
    'busy CPUs',
    { serverCores: 1.55, columns: OWN_DISKS },
    /over 90% of the CPUs.*nodes\.cpus/,
    /set\snodes\.cpus/,
  ],
  ['shared CPUs', { faultMs: GAIN, columns: OWN_DISKS }, /artefact.*share one machine/, /share\sa\smachine/],
  ['a shared disk', {}, /not\sindependent\swhere\snodes\sshared\sa\sdisk/, /not\sindependent/],
])('the summary, the figures and their captions have the note on %s', async ([, study, note, warning], t) => {
  const { data } = await studyOf(t, study);
  assert.match(await summarise(data), note);
  for (const figure of ['overview', 'follower-throughput']) {
    assert.match(JSON.stringify(await specOf(data, figure)), warning);
    assert.match(await captionOf(data, figure, 'short'), note);
    assert.match(await captionOf(data, figure, 'long'), note);
  }
});
