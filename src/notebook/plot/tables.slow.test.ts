import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertUserError } from '../../../test/helpers/rejects.js';
import type { DataRow } from '../data/rows.js';
import type { PlotOptions } from './options.js';
import { panels } from './panels.js';
import { plot } from './plot.js';

type Options = Partial<PlotOptions<DataRow>>;

const byKind = [
  { setting: 'Crash', kind: 'read', node: 'a', mean: 8000 },
  { setting: 'Crash', kind: 'write', node: 'b', mean: 40 },
];
const summary = [
  { setting: 'Crash', mean: 50, ci_low: 45, ci_high: 55, ratio: 0.5, ratio_ci_low: 0.4, ratio_ci_high: 0.7 },
  {
    setting: 'Freeze',
    mean: 20,
    ci_low: null,
    ci_high: null,
    ratio: 0.2,
    ratio_ci_low: null,
    ratio_ci_high: null,
  },
];
const merged = [
  { setting: 'No fault, campaign=ours', mean: 100 },
  { setting: 'Limit, 50 % = 40 MB, campaign=ours', mean: 50 },
  { setting: 'No fault, campaign=Lee, Kim', mean: 10 },
  { setting: 'Limit, 50 % = 42 MB, campaign=Lee, Kim', mean: 2 },
];

test.for<Options>([
  { facet: 'kind' },
  { facet: 'node', independent: 'x' },
  { facet: { row: 'kind' }, points: true, labels: true },
])('each panel has its own scale with %j', async (options) => {
  assert.deepEqual(xRanges(await draw(byKind, options)), ['0 to 8,000', '0 to 40']);
});

test.for<Options>([{ facet: 'node' }, { facet: 'kind', independent: 'none' }])(
  'panels share a scale with %j',
  async (options) => {
    assert.deepEqual(xRanges(await draw(byKind, options)), ['0 to 8,000', '0 to 8,000']);
  },
);

test('panels have a bar for each mean, and a point for each row', async () => {
  const rows = byKind.flatMap((row) => [1, 2, 3].map((mean) => ({ ...row, mean })));
  const svg = await draw(rows, { facet: 'kind', points: true, interval: true });
  assert.equal(svg.match(/roledescription="bar"/g)?.length, 2);
  assert.equal(svg.match(/roledescription="circle"/g)?.length, 6);
});

test('logarithmic scales can be independent', async () => {
  const svg = await draw(byKind, { x: { field: 'mean', scale: 'log' }, facet: 'kind', independent: 'x' });
  assert.deepEqual(xRanges(svg), ['1,000 to 10,000', '10 to 100']);
});

test('wide independent axes have unabbreviated ticks, also inside panels()', async () => {
  const facets = await plot(byKind, { mark: 'bar', x: 'mean', y: 'setting', facet: { row: 'kind' } });
  assert.match(facets.svg, />4,000</);
  assert.match((await panels([facets])).svg, />4,000</);
});

test('error bars span two columns, and a note counts the rows without them', async () => {
  const svg = await draw(summary, { x: { field: 'mean', interval: ['ci_low', 'ci_high'] } });
  assert.deepEqual(errorBars(svg), [[45, 55]]);
  assert.match(svg, /No interval: 1 of 2 rows lack ci_low or ci_high/);
});

test('interval: true uses the intervals of performance_summary', async () => {
  assert.deepEqual(errorBars(await draw(summary, { interval: true })), [[45, 55]]);
  assert.deepEqual(errorBars(await draw(summary, { x: 'ratio', interval: true })), [[0.4, 0.7]]);
});

test('trials are categories in numerical order, unless a scale is given', async () => {
  const rows = [10, 1, 2].map((trial) => ({ setting: 'Crash', trial, mean: 5 }));
  assert.match(await draw(rows, { color: 'trial' }), /Symbol legend[^"]*3 values: 1, 2, 10"/);
  assert.match(await draw(rows, { y: 'trial' }), /Y-axis[^"]*3 values: 1, 2, 10"/);
  assert.match(
    await draw(rows, { color: { field: 'trial', scale: 'linear' } }),
    /legend[^"]*values from 1 to 10"/,
  );
});

test('merged sources stand side by side, each with its own baseline', async () => {
  const svg = await draw(merged, { color: 'source', baseline: 'No fault', labels: true });
  assert.match(svg, /Y-axis[^"]*2 values: No fault, Limit, 50 %"/);
  assert.match(svg, /legend[^"]*2 values: ours, Lee, Kim"/);
  assert.deepEqual(captured(svg, /"text mark"[^>]*>([^<]*)/g), ['100%', '50%', '100%', '20%']);
});

test('sources that have the same colour keep their full names', async () => {
  const rows = merged.map((row) => ({ ...row, machine: 'lab' }));
  assert.match(await draw(rows, { color: 'machine' }), /Y-axis[^"]*4 values/);
});

test('the leader is orange and the follower blue, in any order and under any name', async () => {
  const rows = ['leader', 'follower'].map((target_role) => ({ setting: target_role, target_role, mean: 1 }));
  const fills = (svg: string) => captured(svg, /roledescription="bar"[^>]* fill="([^"]*)/g);
  const color = { field: 'target_role', rename: { leader: 'Primary' } };
  assert.deepEqual(fills(await draw(rows, { color })), ['#f0a35e', '#7fb3d9']);
  assert.deepEqual(fills(await draw(rows.toReversed(), { color })), ['#7fb3d9', '#f0a35e']);
  assert.deepEqual(fills(await draw(rows, { color, palette: ['red', 'gray'] })), ['red', 'gray']);
});

test.for(['thruput_per_s', 'throughput'])(
  'the column %s compiles, and its error names the nearest',
  async (x) => {
    const drawing = plot([{ setting: 'Crash', throughput_per_s: 1 }], { mark: 'bar', x, y: 'setting' });
    await assertUserError(drawing, /^unknown column: \w+ \(did you mean throughput_per_s\?\)/);
  },
);

test.for<[Options, RegExp]>([
  [{ independent: 'x' }, /needs "facet"/],
  [{ independent: 'x', facet: 'setting', x: { field: 'mean', domain: [0, 1] } }, /"domain".*all panels/],
  [{ x: { field: 'mean', interval: ['ci_lo', 'ci_high'] } }, /did you mean ci_low/],
  [{ x: { field: 'mean', interval: ['setting', 'ci_high'] } }, /needs numbers, but setting/],
  [{ x: { field: 'mean', interval: ['ci_low', 'ci_high'] }, baseline: 'Crash' }, /single rows/],
])('refuses %j', async ([options, message]) => {
  await assertUserError(draw(summary, options), message);
});

async function draw(table: DataRow[], options: Options): Promise<string> {
  const drawn = await plot(table, { mark: 'bar', x: 'mean', y: 'setting', ...options });
  assert.equal(drawn.caption, undefined, 'Vega has no warning');
  return drawn.svg;
}

function captured(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, group = '']) => group);
}

function xRanges(svg: string): string[] {
  return captured(svg, /X-axis[^"]*values from ([^"]*)/g);
}

function errorBars(svg: string): number[][] {
  const descriptions = captured(svg, /aria-label="([^"]*)"[^>]*roledescription="rule mark"/g);
  return descriptions.map((text) => captured(text, /: ([\d.]+)/g).map(Number));
}
