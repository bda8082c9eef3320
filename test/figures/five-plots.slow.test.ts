import assert from 'node:assert/strict';
import { test } from 'vitest';
import { figures } from '../../src/figures/index.js';
import { renderParts } from '../../src/figures/output/page-breaks.js';
import { smallestFontPx, svgSize } from '../../src/figures/render/svg.js';
import { afterFile } from '../helpers/after-file.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { openSynthetic } from '../helpers/data/synthetic-dataset.js';
import { assertTells } from '../helpers/facts.js';
import { cellTextsIn, notesIn } from '../helpers/figures/drawn-marks.js';
import { assertMarksAreMeans, captionOf, specOf, WHOLE_SET } from '../helpers/figures/five-plots.js';

const data = await openSynthetic(afterFile, { operations: 60_000 });
const named = (name: string) => figures.find((one) => one.name === name)!;

test('every bar and point is the mean of its runs', async () => {
  assert.equal(await assertMarksAreMeans(data, WHOLE_SET), 16 + 7 + 7 + 5 + 5 + 4 + 4);
});

test('only the figure “published” has the values of 2022', async () => {
  const ratioAt50MB = ((100 * 497_808) / 562_905).toPrecision(6);
  assertTells(JSON.stringify(await specOf(data, 'published')), `"x":${ratioAt50MB}`);
  for (const name of [...WHOLE_SET, 'overview', 'load-curve'])
    assert.doesNotMatch(JSON.stringify(await specOf(data, name)), /"2022/);
});

test('a font size scales the text at a constant figure width', async () => {
  for (const name of ['leader-latency', 'outage-anatomy']) {
    const answer = await named(name).query(data, {});
    const [picture] = await renderParts(named(name), answer, { width: 400, fontSize: 9 });
    const { svg } = picture!;
    const [, drawnPx] = /viewBox="0 0 ([\d.]+)/.exec(svg)!;
    assert.ok(Math.abs(svgSize(svg)[0] - 400) < 2, svg.slice(0, 300));
    assert.ok(Math.abs((0.75 * smallestFontPx(svg) * svgSize(svg)[0]) / Number(drawnPx) - 9) < 0.1, name);
  }
});

const on = (target_role: 'leader' | 'follower', fault: string, more: MadeUpLoad['run'] = {}) => ({
  scenario: fault,
  fault,
  target_role,
  inject_at_s: 0,
  fault_confirmed: true,
  ...more,
});
const memory = (severity: number, more: MadeUpLoad['run'] = {}) =>
  on('leader', 'memory-limit', { severity, severity_unit: 'MB', ...more });

/** An open loop of 50 reads and 50 writes a second. Only dqlite loses its leader. */
const troubled = await openDatasetOfLoads(afterFile, {
  healthy: {},
  roomy: { run: memory(100, { fault_confirmed: false }) },
  tight: { writeMs: 10, run: memory(50) },
  dead: { run: memory(10, { status: 'failed', failure: 'no_leader', status_reason: 'no leader' }) },
  missed: { run: on('leader', 'disk-full', { fault_confirmed: false }) },
  lossy: { failing: { fromS: 3, toS: 9, only: 'write' }, run: on('leader', 'network-loss') },
  crash: {
    outage: { fromS: 5, toS: 9 },
    verify: { lost: { fromS: 4, toS: 5 } },
    run: on('leader', 'crash', { inject_at_s: 5 }),
  },
  follower: { run: on('follower', 'Backup') },
  etcd: { failing: { fromS: 3, toS: 9 }, run: { database: 'etcd' } },
  etcdTight: { run: memory(50, { database: 'etcd' }) },
});

test('a configuration without a bar keeps a row that says why', async () => {
  const [dqlite, etcd] = cellTextsIn(await specOf(troubled, 'leader-latency', { kind: 'write' }));
  assert.deepEqual(
    dqlite?.map((text) => text.replace(/(lost|×),/, '$1')),
    [
      'No fault: 5 ms',
      'Full disk: fault not confirmed',
      'Memory limit, 100 MB: 1.00× limit not reached',
      'Memory limit, 50 MB: 2.0×',
      'Memory limit, 10 MB: 1 run failed',
      'Packet loss: 30% failed',
      'Crash: 50 writes lost down for 4.0 s',
    ],
  );
  assertTells(etcd?.join(), 'No fault: 30% failed', '50 MB: 5 ms', 'no baseline', 'Crash: not measured');
});

test('only the long caption repeats a warning that is shown in its row', async () => {
  assert.match(notesIn(await specOf(troubled, 'leader-throughput')), /100 requests\/s\. One trial each\.$/);
  assert.doesNotMatch(await captionOf(troubled, 'leader-throughput'), /resource limit/);
  assertTells(await captionOf(troubled, 'leader-throughput', 'long'), 'below its resource limit', '100 MB');
});

test('an outage stands below the axis of the bars, with its own trials', async (t) => {
  const uneven = await openDatasetOfLoads(t, {
    healthy: {},
    first: { run: memory(50, { trial: 1 }) },
    second: { run: memory(50, { trial: 2 }) },
    crash: { outage: { fromS: 5, toS: 9 }, run: on('leader', 'crash', { inject_at_s: 5 }) },
  });
  const spec = await specOf(uneven, 'leader-throughput');
  assertTells(notesIn(spec), '2 trials');
  assertTells(JSON.stringify(spec), 'Crash: down for 4.0 s (one run)');
  assert.doesNotMatch(String(cellTextsIn(spec)), /Crash/);
});

test('an outage that some trials did not recover from takes one line', async (t) => {
  const crash = (trial: number, toS: number) => ({
    outage: { fromS: 5, toS },
    run: on('leader', 'crash', { inject_at_s: 5, trial }),
  });
  const data = await openDatasetOfLoads(t, {
    healthy: {},
    limited: { run: memory(50) },
    recovered: crash(1, 9),
    unrecovered: crash(2, 99),
  });
  const spec = await specOf(data, 'leader-throughput');
  assertTells(JSON.stringify(spec), 'Crash: down for 4.0 s, not recovered in 1 of 2.');
});

test('the caption has lost writes first', async () => {
  assertTells(
    await captionOf(troubled, 'leader-latency', 'long'),
    'Crash',
    '50 writes lost',
    '4.0 s',
    '30% failed (Packet loss',
  );
});

test('in the overview, each system has a column, and the crash has a row', async () => {
  const [dqlite, etcd] = cellTextsIn(await specOf(troubled, 'overview'));
  assertTells(dqlite?.at(-1), 'Crash', '50 writes lost', 'down for 4.0 s');
  assert.equal(etcd?.at(-1), 'Crash: not measured');
});
