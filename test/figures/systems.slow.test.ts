import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import type { FigureOptions } from '../../src/figures/parts/figure.js';
import { performanceText } from '../../src/format/tables/performance-text.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { staleTidyFiles } from '../../src/sharing/verify/tidy-files.js';
import { ingestLogs, writeFiles } from '../helpers/data/logs.js';
import { curvesIn } from '../helpers/figures/drawn-marks.js';
import { specOf } from '../helpers/figures/five-plots.js';
import { runCli } from '../helpers/run-cli.js';

const THREE_SYSTEMS = `system,fault,role,throughput_per_s
Ours,none,,33000
Ours,cpu limit,leader,29000
Raft,none,,36000
Raft,cpu limit,leader,20000
EPaxos,none,,19000
EPaxos,cpu limit,leader,15000
`;

interface Bar {
  label: string;
  value: number;
  colour: string;
}

async function barsOf(folder: string, options: FigureOptions, database?: string): Promise<Bar[]> {
  const spec = await withDataset(folder, (data) => specOf(data, 'leader-throughput', options), database);
  const bars: Bar[] = [];
  JSON.stringify(spec, (_, row) => {
    if (row?.label && row.colour && 'value' in row) bars.push(row);
    return row;
  });
  return bars;
}

const threeSystems = (context: TestContext) => ingestLogs(context, { 'runs.csv': THREE_SYSTEMS });
const GROUPED = { layout: 'grouped' } as const;

test('grouped bars are absolute, in the order of the file, and in the colour of their system', async (context) => {
  const bars = await barsOf(await threeSystems(context), GROUPED);
  assert.deepEqual(
    bars.map(({ label, value, colour }) => `${label}: ${value} ${colour}`),
    [
      'No fault, Ours: 33000 $strong',
      'No fault, Raft: 36000 $worse',
      'No fault, EPaxos: 19000 $node',
      'CPU limit, Ours: 29000 $strong',
      'CPU limit, Raft: 20000 $worse',
      'CPU limit, EPaxos: 15000 $node',
    ],
  );
});

test('the option database orders the systems, which keep their colours', async (context) => {
  const bars = await barsOf(await threeSystems(context), GROUPED, 'EPaxos,Raft');
  assert.deepEqual(
    bars.slice(0, 2).map(({ label, colour }) => `${label} ${colour}`),
    ['No fault, EPaxos $node', 'No fault, Raft $worse'],
  );
});

test('at several loads, each fault has a panel of load-curve in which a colour is a system, and grouped still draws bars', async (context) => {
  const rows = ['Ours', 'Raft', 'EPaxos'].flatMap((system, index) =>
    ['none,', 'cpu limit,leader', 'disk delay,leader'].flatMap((fault, rank) =>
      [1, 8].map((clients) => `${system},${fault},${clients},${clients * (100 - 10 * rank * index)}`),
    ),
  );
  const folder = await ingestLogs(context, {
    'runs.csv': ['system,fault,role,clients,ops_per_sec', ...rows].join('\n'),
  });
  const spec = await withDataset(folder, (data) => specOf(data, 'load-curve'));
  const panels = curvesIn(spec).filter(({ points }) => points.length > 0);
  assert.deepEqual(
    panels.map(({ points }) => [...new Set(points.map(({ label }) => String(label).split(',')[0]))].join()),
    Array(3).fill('Ours,Raft,EPaxos'),
  );
  assert.doesNotMatch(JSON.stringify(spec), /\$unknown|\$second/);
  assert.equal((await barsOf(folder, GROUPED)).length, 18);

  const chosen = await withDataset(folder, (data) =>
    specOf(data, 'load-curve', { faults: ['disk delay'], scale: 'log' }),
  );
  assert.equal(curvesIn(chosen).filter(({ points }) => points.length > 0).length, 2);
  assert.match(JSON.stringify(chosen), /log\sscale/);
});

test('a fault that has no baseline in its panel of load-curve shares the axis of the baseline', async (context) => {
  const rows = ['A', 'B'].flatMap((system) =>
    [1, 8].flatMap((clients) => [
      `${system},none,,${clients},${100 * clients}`,
      `${system},hog,leader,${clients},${10 * clients}`,
    ]),
  );
  const folder = await ingestLogs(context, {
    'runs.csv': ['system,fault,role,clients,ops_per_sec', ...rows].join('\n'),
  });
  const spec = await withDataset(folder, (data) => specOf(data, 'load-curve'));
  const [healthy, slow] = curvesIn(spec).filter(({ points }) => points.length > 0);
  assert.ok(healthy?.y);
  assert.deepEqual(slow?.y, healthy.y);
});

test('with a file for each system, the command gives the order, and a subset keeps the colours', async (context) => {
  const [header, ...rows] = THREE_SYSTEMS.trim().split('\n');
  const names = ['Ours', 'Raft', 'EPaxos'];
  const files = names.map((name) => [
    `${name}.csv`,
    [header, ...rows.filter((row) => row.startsWith(name))].join('\n'),
  ]);
  const folder = writeFiles(context, Object.fromEntries(files));
  const [all, some] = [join(folder, 'all'), join(folder, 'some')];
  await ingest({ paths: names.map((name) => join(folder, `${name}.csv`)), out: all });
  await runCli(['dataset', 'subset', all, '--where', "database <> 'Ours'", '--out', some]);
  const bars = await barsOf(some, GROUPED);
  assert.deepEqual(
    bars.slice(0, 2).map(({ label, colour }) => `${label} ${colour}`),
    ['No fault, Raft $worse', 'No fault, EPaxos $node'],
  );
});

test('of more systems than colours, those that are chosen still differ, and grouped refuses all', async (context) => {
  const rows = [...'ABCDEFG'].flatMap((system) => [`${system},none,,10`, `${system},cpu limit,leader,5`]);
  const folder = await ingestLogs(context, {
    'runs.csv': ['system,fault,role,ops_per_sec', ...rows].join('\n'),
  });
  assert.equal(new Set((await barsOf(folder, GROUPED, 'A,G')).map(({ colour }) => colour)).size, 2);
  await assert.rejects(barsOf(folder, GROUPED), /colours for 6 systems/);
});

test('for a file that names its systems, the option database chooses and orders them', async (context) => {
  const folder = writeFiles(context, { 'runs.csv': THREE_SYSTEMS });
  const { stdout } = await runCli([
    'summary',
    '--data',
    join(folder, 'runs.csv'),
    '--database',
    'EPaxos,Ours',
  ]);
  assert.match(stdout, /No fault, EPaxos.*\nNo fault, Ours/);
  assert.doesNotMatch(stdout, /Raft/);
});

test('columns and tables follow the file too, and the dataset is not stale', async (context) => {
  const folder = await threeSystems(context);
  const baselines = (await barsOf(folder, {})).filter(({ label }) => label === 'CPU limit');
  assert.deepEqual(
    baselines.map(({ value }) => Math.round(value)),
    [88, 56, 79],
  );
  assert.match(
    await withDataset(folder, performanceText),
    /No fault, Ours.*\nNo fault, Raft.*\nNo fault, EPaxos/,
  );
  assert.deepEqual(await staleTidyFiles(folder), []);
});

test('levels in a column of their own are labelled in its words, and sorted as numbers', async (context) => {
  const rows = [10, 0.5, 5, 0.25].map((level) => `packet loss,leader,${level},${1000 - level}`);
  const table = ['fault,role,loss_pct,ops_per_sec', 'none,,,1100', ...rows].join('\n');
  const folder = await ingestLogs(context, { 'runs.csv': table }, { columns: 'parameters=loss_pct' });
  assert.deepEqual(
    (await barsOf(folder, {})).slice(1).map(({ label }) => label),
    [0.25, 0.5, 5, 10].map((level) => `Packet loss, loss_pct ${level}`),
  );
  const text = await withDataset(folder, performanceText);
  assert.doesNotMatch(text, /network-loss/);
  assert.match(text, /loss_pct 0.25 .*loss_pct 0.5 .*loss_pct 5 .*loss_pct 10 /s);

  // as 0.8.0 wrote it
  const path = join(folder, 'performance.csv');
  writeFileSync(
    path,
    readFileSync(path, 'utf8').replaceAll(
      '"Packet loss, loss_pct',
      '"Packet loss, network-loss-leader, loss_pct',
    ),
  );
  assert.deepEqual(await staleTidyFiles(folder), []);
});

test('the figures of a file keep their folder and their names in LaTeX if a system is chosen', async (context) => {
  const cwd = writeFiles(context, { 'runs.csv': THREE_SYSTEMS });
  await runCli('figures --data runs.csv --database Raft --only leader-throughput'.split(' '), { cwd });
  const captions = readFileSync(join(cwd, 'figures/runs/captions.tex'), 'utf8');
  assert.match(captions, /\{runs\}\{leader-throughput\}/);
});
