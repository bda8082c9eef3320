import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { DataRow } from '../data/rows.js';
import type { PlotOptions } from './options.js';
import { plot } from './plot.js';

const rows = [
  { fault: 'cpu', workers: 1, at: new Date(1.8e12), role: 'leader', ms: 40 },
  { fault: 'cpu', workers: 1, at: new Date(1.8e12), role: 'follower', ms: 10 },
  { fault: 'memory', workers: 8, at: new Date(1.9e12), role: 'leader', ms: 20 },
  { fault: 'memory', workers: 8, at: new Date(1.9e12), role: 'follower', ms: 30 },
];
const mean = { field: 'ms', aggregate: 'mean' } as const;
const bars = { mark: 'bar', x: 'fault', y: 'ms', color: 'role' } as const;

test.for<[string, Partial<PlotOptions<DataRow>>]>([
  ['names', {}],
  ['means', { y: mean }],
  ['rows without a colour', { color: undefined }],
  ['numbers', { x: 'workers' }],
  ['times', { x: 'at' }],
  ['bins', { x: { field: 'workers', bin: 2 }, y: mean }],
  ['logarithmic bins', { x: { field: 'workers', bin: 2, scale: 'log' }, y: mean }],
  ['a logarithmic axis', { y: { field: 'ms', scale: 'log' } }],
  ['an axis without 0', { y: { field: 'ms', zero: false } }],
  ['counts that are not stacked', { y: { aggregate: 'count' }, stack: false }],
])('bars stand side by side, and begin at the axis: %s', async ([, options]) => {
  const drawn = boxesOf(await svgOf(rows, { ...bars, ...options }), 'bar');
  assert.equal(drawn.length, 4);
  assertApart(drawn.map(({ x, width }) => [x, width]));
  for (const { y, height } of drawn) assert.ok(height > 10 && Math.abs(y + height - 150) < 0.01);
});

test('horizontal bars and boxes lie below each other, also in panels, and have a legend', async () => {
  const twice = [...rows, ...rows.map((row) => ({ ...row, ms: row.ms + 5 }))].map((row) => ({
    ...row,
    n: 3,
  }));
  for (const [role, options] of [
    ['bar', { x: mean, y: 'fault', facet: 'n' }],
    ['bar', { x: mean, y: 'workers' }],
    ['box', { mark: 'boxplot', x: 'ms', y: 'fault' }],
  ] as const) {
    const svg = await svgOf(twice, { ...bars, ...options });
    assert.equal(boxesOf(svg, role).length, 4);
    assertApart(boxesOf(svg, role).map(({ y, height }) => [y, height]));
    assert.match(svg, />leader<.*>follower</s);
  }
});

test('boxes keep the order of the rows, also if a later one has an outlier', async () => {
  const waits = [rows[0]!, ...[1, 2, 3, 4, 90].map((ms) => ({ ...rows[3], ms }))];
  assert.match(await svgOf(waits, { ...bars, mark: 'boxplot' }), />cpu<.*>memory<.*>leader<.*>follower</s);
});

test('counts are stacked, and latencies only on request', async () => {
  const places = async (options: object) =>
    new Set(boxesOf(await svgOf(rows, { ...bars, ...options }), 'bar').map(({ x }) => x)).size;
  assert.equal(await places({ y: { aggregate: 'count' } }), 2);
  assert.equal(await places({ stack: true }), 2);
  const areas = { ...bars, mark: 'area', x: 'workers' } as const;
  assert.match(await svgOf(rows, areas), /values from 0 to 40".*fill-opacity="0\.2"/s);
  assert.match(await svgOf(rows, { ...areas, stack: true }), /values from 0 to 50"/);
});

test('a line follows its rows or a column, and can bend back', async () => {
  const curve = [
    { workers: 1, per_s: 10, ms: 1 },
    { workers: 16, per_s: 20, ms: 9 },
    { workers: 4, per_s: 40, ms: 2 },
  ];
  const joined = async (table: DataRow[], order?: string) => {
    const svg = await svgOf(table, { mark: 'line', x: 'per_s', y: mean, order });
    const [, path] = /"line mark"[^>]* d="([^"]+)"/.exec(svg)!;
    const xs = [...path!.matchAll(/[ML]([\d.]+)/g)].map(([, x]) => Number(x));
    return xs.map((x) => Math.round((40 * x) / Math.max(...xs)));
  };
  assert.deepEqual(await joined(curve), [10, 20, 40]);
  assert.deepEqual(await joined(curve, 'workers'), [10, 40, 20]);
  assert.deepEqual(await joined(curve.toReversed(), 'rows'), [40, 20, 10]);
});

test('a bar of 0 has an outline, and an area of one row has a point', async () => {
  assert.match(await svgOf([{ ...rows[0], ms: 0 }], bars), /"bar"[^>]* stroke="#f0a35e"/);
  assert.match(await svgOf([rows[0]!], { mark: 'area', x: 'workers', y: 'ms' }), /roledescription="point"/);
});

test('a note in the picture tells of values that cannot be seen', async () => {
  const gaps = [...rows, { fault: 'disk', role: 'leader', ms: null }];
  assert.match(await svgOf(gaps, bars), />Not drawn: 1 of 5 rows without a value for ms\.</);
  assert.match(await svgOf(gaps, { ...bars, y: mean }), />Not drawn: 1 of 5 groups without a mean of ms\.</);
  assert.match(await svgOf(rows, { ...bars, mark: 'point', y: 'workers' }), /behind another colour: 2 of 4/);
  assert.doesNotMatch(await svgOf(rows, bars), /Not drawn|behind another|Several rows/);
});

test('a Unix time is drawn at the same place in every unit', async () => {
  const drawn = (perS: number) =>
    svgOf(
      [0, 60].map((s) => ({ at: (1.8e9 + s) * perS, s })),
      { mark: 'point', x: { field: 'at', scale: 'time' }, y: 's' },
    );
  for (const perS of [1, 1e6, 1e9]) assert.equal(await drawn(perS), await drawn(1000));
  await assert.rejects(drawn(1e-6), /expected an instant/);
});

test('more bars than there is room for are drawn, and the picture says so', async () => {
  const svg = await svgOf(Array(1000).fill(rows[0]), bars);
  assert.equal(boxesOf(svg, 'bar').length, 1000);
  assert.match(svg, /Up to 1,000 values stand at one fault/);
});

test('refuses what would be hidden or ignored', async () => {
  const fails = (options: object, message: RegExp, table: DataRow[] = rows) =>
    assert.rejects(svgOf(table, { ...bars, ...options }), message);
  await fails({ mark: 'rect', y: 'workers', color: 'ms' }, /one would hide the other/);
  await fails({ colour: 'role' }, /unknown option: colour \(did you mean color\?\)/);
  await fails({ y: { field: 'ms', limits: [0, 5] } }, /unknown option: y\.limits/);
  await fails({ facet: { col: 'role' } }, /unknown option: facet\.col/);
  await fails({ y: { field: 'ms', scale: 'sqrt' } }, /unknown scale: sqrt/);
  await fails({ y: { ...mean, bin: true } }, /both "bin" and "aggregate"/);
  await fails({ stack: 'normalize' }, /stack is 'normalize'\nExpected: true or false/);
  await fails({ width: 'wide' }, /width is 'wide'/);
  await fails({ mark: 'line', stack: true }, /only bars and areas/);
  await fails({ order: 'ms' }, /only a line/);
  await fails({ mark: 'line', order: 'worker' }, /did you mean workers/);
});

async function svgOf(table: DataRow[], options: PlotOptions<DataRow>): Promise<string> {
  const drawn = await plot(table, options);
  assert.ok('svg' in drawn);
  assert.equal(drawn.caption, undefined, 'Vega has no warning');
  return drawn.svg;
}

function boxesOf(svg: string, role: 'bar' | 'box') {
  const pattern = new RegExp(`roledescription="${role}"[^>]* d="M([^,]+),([^h]+)h([^v]+)v([^h]+)`, 'g');
  return [...svg.matchAll(pattern)].map(([, x, y, width, height]) => {
    return { x: Number(x), y: Number(y), width: Number(width), height: Number(height) };
  });
}

/** Each span is a start and a length in px. */
function assertApart(spans: [number, number][]): void {
  let end = -Infinity;
  for (const [start, length] of spans.toSorted(([a], [b]) => a - b)) {
    assert.ok(start >= end && length > 2, JSON.stringify(spans));
    end = start + length;
  }
}
