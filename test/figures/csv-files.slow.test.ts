import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import databases from '../../src/figures/diagnostics/databases.js';
import type { IngestOptions } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { ingestLogs } from '../helpers/data/logs.js';
import { assertTells } from '../helpers/facts.js';
import { type DrawnFigure, drawScene } from '../helpers/figures/scene.js';

const CRASH = { fault: 'crash', role: 'leader', injectAt: 10 } as const;
const CONTEXT = ['system', 'workers', 'offered_per_s', 'failed_fraction', 'unrecovered_trials'];

const importLines = (t: TestContext, lines: string[], options: Partial<IngestOptions> = {}) =>
  ingestLogs(t, { 'results.csv': `${lines.join('\n')}\n` }, options);

async function draw(folder: string, name: string): Promise<DrawnFigure> {
  const figure = await withDataset(folder, (data) => drawScene(data, name));
  assert.ok(figure, name);
  return figure;
}

/** The distinct rows of some columns. */
function linesOf({ csv }: DrawnFigure, columns: readonly string[]): string[] {
  return [...new Set(csv.map((row) => columns.map((column) => row[column]).join('|')))].sort();
}

test('a row of a table of runs has its name, system, load and failed fraction', async (t) => {
  const folder = await importLines(t, [
    'system,fault,role,threads,ops_per_sec,failed_per_s,mean_ms',
    ...['Ours,none,,8,1000,0,8', 'Ours,flood,leader,8,900,2700,2'],
    ...['Theirs,none,,8,500,,9', 'Theirs,flood,leader,8,400,,12'],
  ]);
  const figure = await draw(folder, 'leader-latency');
  assert.deepEqual(linesOf(figure, ['fault', ...CONTEXT]), [
    'flood|Ours|8||0.75|',
    'flood|Theirs|8|||',
    'none|Ours|8||0|',
    'none|Theirs|8|||',
  ]);
  assert.equal(linesOf(figure, ['name']).length, 4);
});

test('a time series has its failed fraction, and did not recover if it ends at zero', async (t) => {
  const rows = Array.from({ length: 30 }, (_, s) => (s < 20 ? `${s},100,0` : `${s},0,100`));
  const folder = await importLines(t, ['time_s,throughput,failed_per_s', ...rows], {
    ...CRASH,
    database: 'Ours',
    workers: 4,
  });
  assert.deepEqual(linesOf(await draw(folder, 'timeline'), CONTEXT), ['Ours|4||0.5|1']);
});

/** For each of two systems, 10 requests/s for 30 s, which fail from the crash until these times. */
function importLogs(t: TestContext, endsS: readonly number[]): Promise<string> {
  const rows = endsS.flatMap((endS, trial) =>
    Array.from(
      { length: 300 },
      (_, i) => `${trial},${i / 10},2,${i >= 100 && i < 10 * endS ? 'fail' : 'ok'}`,
    ),
  );
  const ofSystems = ['Ours', 'Theirs'].flatMap((system) => rows.map((row) => `${system},${row}`));
  return importLines(t, ['database,trial,due_s,latency_ms,outcome', ...ofSystems], CRASH);
}

test.for([
  [[15, 15, 15], '0.25', '0', true],
  [[15, 15, 30], '0.5', '1', true],
  [[15, 30, 30], '0.75', '2', false],
] as const)('logs that fail until %j s', async ([endsS, failed, unrecovered, hasMean], t) => {
  const folder = await importLogs(t, endsS);
  const figure = await draw(folder, 'databases');
  const outage = figure.csv.find(({ measure }) => measure === 'disruption_s');
  assert.equal(Math.round(Number(outage?.['value'])), hasMean ? 5 : 0);
  assert.equal(outage?.['value'] === '', !hasMean);
  for (const drawn of [figure, await draw(folder, 'errors'), await draw(folder, 'outage-anatomy')])
    assert.equal(linesOf(drawn, CONTEXT)[0], `Ours||10|${failed}|${unrecovered}`, drawn.name);

  const numbers = await withDataset(folder, async (data) =>
    databases.numbers?.(await databases.query(data, {})),
  );
  const values = numbers?.values ?? {};
  assert.equal(
    Object.keys(values).some((key) => key.includes('/outage')),
    hasMean,
  );
  assert.equal(values['ours/leader/crash/unrecovered-trials'] ?? '0', unrecovered);
});

test('a stated outage has no mean if most trials did not recover', async (t) => {
  const times = { Few: '1 inf inf', Half: '2 4 inf inf', None: 'inf inf', Whole: '5 7' };
  const rows = Object.entries(times).flatMap(([system, all]) =>
    all.split(' ').map((time) => `${system},crash,${time}`),
  );
  const figure = await draw(await importLines(t, ['database,fault,outage_s', ...rows]), 'stated-outages');
  assert.deepEqual(linesOf(figure, ['system', 'mean', 'max', 'failed_fraction', 'unrecovered_trials']), [
    'Few||||2',
    'Half|3|||2',
    'None||||2',
    'Whole|6|7||0',
  ]);
  const items = figure.panels.flatMap((panel) => panel.items);
  const bars = items.filter(({ type, y, y2 = y, x, x2 = x }) => type === 'rect' && y2 - y > 5 && x2 - x > 5);
  assert.equal(bars.length, 2);
  assertTells(figure.text, '2 of 3 trials did not recover');
  assertTells(figure.captions.long, 'Mean of recovered trials', 'No bar if most did not recover');
});

test.for([
  ['study', 'overview'],
  ['study', 'baseline'],
  ['2022', 'published'],
])('the measured rows of %s have their system, load and failures in %s', async ([dataset, name = '']) => {
  const { csv } = await draw(packagePath(`data/shipped/${dataset}`), name);
  const measured = csv.filter((row) => row['trials']);
  assert.ok(measured.length > 0);
  for (const row of measured) {
    assert.ok(row['system'] === 'dqlite' && row['workers'] && row['failed_fraction'], JSON.stringify(row));
    assert.ok(!('claim' in row) && !('chance' in row));
  }
});
