import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { textLayoutOf, textProblems } from '../../../test/helpers/figures/text-boxes.js';
import { svgSize } from '../../figures/render/svg.js';
import { danfojs } from '../../frames/danfo.js';
import type { Drawing } from '../display/drawing.js';
import { vegaLite } from '../display/vega-lite.js';
import { plot } from './plot.js';

const { DataFrame } = danfojs();

const rows = [
  { node: 'raft1', role: 'leader', latency_ms: 1.25 },
  { node: 'raft2', role: 'follower', latency_ms: 3 },
  { node: 'raft2', role: 'follower', latency_ms: 5 },
];

test('unnamed columns can be selected by their index or their displayed name', async () => {
  const log = new DataFrame([['raft1', 5]]);
  const drawn = async (x: string, y: string) => svgOf(await plot(log, { mark: 'bar', x, y }));
  assert.ok((await drawn('0', '1')).includes('0: raft1; 1: 5'));
  assert.ok((await drawn('value', 'value 1')).includes('value: raft1; value 1: 5'));
});

test('a histogram counts the rows in each bin', async () => {
  const histogram = svgOf(
    await plot(rows, { mark: 'bar', x: { field: 'latency_ms', bin: 4 }, y: { aggregate: 'count' } }),
  );
  assert.equal(bars(histogram), 3);
  assert.ok(histogram.includes('>Number of rows<'));
});

test('a bar can show the mean of its rows', async () => {
  const means = svgOf(
    await plot(rows, { mark: 'bar', x: { field: 'latency_ms', aggregate: 'mean' }, y: 'node' }),
  );
  assert.ok(means.includes('Latency (ms): 4; node: raft2'));
});

test('points keep their positions if the colour has bins of the same column', async () => {
  const color = { field: 'latency_ms', bin: 2 } as const;
  const svg = svgOf(await plot(rows, { mark: 'point', x: 'latency_ms', y: 'node', color }));
  assert.match(svg, /Latency \(ms\): 1\.25; node: raft1/);
});

test('draws a danfojs frame at the given width', async () => {
  const frame = new DataFrame(rows).groupby(['node']).col(['latency_ms']).mean();
  const svg = svgOf(await plot(frame, { mark: 'bar', x: 'latency_ms_mean', y: 'node', width: 400 }));
  assert.equal(bars(svg), 2);
  assert.ok(Math.abs(svgSize(svg)[0] - 400) <= 1);
});

test('draws a resampled frame', async () => {
  const frame = new DataFrame(rows).groupby(['node']).col(['latency_ms']).mean();
  const spans = frame['resample'](1, { on: 'latency_ms_mean' }).col(['latency_ms_mean']).max();
  const latest = { mark: 'bar', x: 'latency_ms_mean', y: 'latency_ms_mean_max' } as const;
  assert.ok('svg' in (await plot(spans, latest)));
});

test('facets split a plot into rows or a grid of panels', async () => {
  const facets = async (facet: object) =>
    svgOf(await plot(rows, { mark: 'point', x: 'latency_ms', y: 'node', facet }));
  assert.ok(/>leader<.*>follower</s.test(await facets({ row: 'role' })), 'in the order of the rows');
  assert.ok(/>raft1<.*>leader</s.test(await facets({ row: 'role', column: 'node' })));
});

async function layoutOfLogFacets() {
  const many = ['cpu-limit-follower', 'crash-leader', 'pause'].flatMap((scenario) =>
    [0.3, 4, 9000].map((ms, i) => ({ scenario, ms, share: i / 2 })),
  );
  const drawn = await plot(many, {
    mark: 'line',
    x: { field: 'ms', scale: 'log' },
    facet: 'scenario',
    y: { field: 'share', title: 'Share of all writes' },
  });
  assert.ok('svg' in drawn);
  return textLayoutOf(drawn.spec);
}

test('the labels of facets do not overlap', async () => {
  assert.deepEqual(textProblems(await layoutOfLogFacets()), []);
});

test('a logarithmic axis has ticks at powers of ten', async () => {
  const scene = await layoutOfLogFacets();
  const labels = scene.texts.map(({ text }) => text).filter((text) => /^[\d,]+$|^0\.1$/.test(text));
  assert.deepEqual([...new Set(labels)], ['1', '10', '100', '1,000', '10,000']);
});

test('bins of integers all have the same width', async () => {
  const seconds = Array.from({ length: 30 }, (_, second) => ({ second }));
  const counts = await plot(seconds, {
    mark: 'bar',
    x: { field: 'second', bin: 60 },
    y: { aggregate: 'count' },
  });
  assert.equal(bars(svgOf(counts)), 30);
});

test('an axis with hundreds of timestamps or names labels only some of them', async () => {
  const many = Array.from({ length: 300 }, (_, i) => ({
    run: `crash-leader-${i}`,
    at: new Date(Date.UTC(2026, 10, 23, i)).toISOString(),
    n: i,
  }));
  const labels = async (x: 'at' | 'run') =>
    svgOf(await plot(many, { mark: 'point', x, y: 'n' })).match(/<text(?![^>]* opacity="0")/g)!.length;
  assert.ok((await labels('at')) < 40);
  assert.ok((await labels('run')) < 100);
});

test('timestamps are drawn in UTC in every time zone', async (context) => {
  const { TZ } = process.env;
  context.onTestFinished(() => {
    if (TZ === undefined) delete process.env['TZ'];
    else process.env['TZ'] = TZ;
  });
  const times = ['2026-11-30T20:00:00.351Z', '2026-11-30 22:00:00'].map((at, i) => ({ at, i }));
  const at = { field: 'at', type: 'temporal' };
  const nine = { mark: 'rule', encoding: { x: { datum: { year: 2026, month: 11, date: 30, hours: 21 } } } };
  const drawings = [
    () => plot(times, { mark: 'point', x: 'at', y: 'i' }),
    () => vegaLite({ encoding: { x: at }, layer: [{ mark: 'point' }, nine] }, times),
    () => vegaLite({ width: 300, mark: 'bar', encoding: { x: { field: 'at', timeUnit: 'hours' } } }, times),
    () => vegaLite({ mark: 'text', encoding: { text: { ...at, format: '%H:%M' } } }, times),
  ];
  const drawn = async (zone: string) => {
    process.env['TZ'] = zone;
    return Promise.all(drawings.map(async (draw) => svgOf(await draw())));
  };
  const [here, there] = [await drawn('UTC'), await drawn('Asia/Tokyo')];
  assert.deepEqual(there, here);
  assert.match(here[0]!, />20:30<.*>21:00<.*>at \(UTC\)</s);
  assert.match(here[3]!, />20:00<.*>22:00</s);
});

test('draws a box plot with or without outliers', async () => {
  const waits = [1, 2, 3, 4, 5].map((ms) => ({ node: 'raft1', ms }));
  const boxes = async (table: typeof waits) =>
    svgOf(await plot(table, { mark: 'boxplot', x: 'node', y: 'ms' })).match(/aria-roledescription="box"/g)
      ?.length;
  assert.equal(await boxes(waits), 1);
  assert.equal(await boxes([...waits, { node: 'raft1', ms: 50 }]), 1);
});

test('columns may have any name', async () => {
  for (const name of ['quantile_cont(a.ms, 0.99)', 'it’s a[0] \\ "b"', "node's ms"]) {
    const table = [{ node: 'raft1', [name]: 7 }];
    for (const mark of ['bar', 'boxplot'] as const) {
      const svg = svgOf(await plot(table, { mark, x: 'node', y: name, facet: name }));
      assert.ok(svg.replaceAll('&quot;', '"').includes(`>${name}<`), name);
    }
  }
});

async function plotThirteenSeries(mark: 'point' | 'line' | 'bar') {
  const many = Array.from({ length: 13 }, (_, i) => ({ name: `n${i}`, n: i }));
  const drawing = await plot(many, { mark, x: 'n', y: 'n', color: 'name' });
  assert.ok('svg' in drawing);
  return drawing;
}

test('points and lines stay distinct when there are more series than colours', async () => {
  const points = await plotThirteenSeries('point');
  assert.equal(points.caption, undefined);
  assert.equal(symbols(points.svg).size, 13);
  assert.equal((await plotThirteenSeries('line')).caption, undefined);
});

test('a caption warns when bars have more series than colours', async () => {
  assert.match((await plotThirteenSeries('bar')).caption!, /^13 values have only 6 different colours/);
});

function fails(options: object, message: RegExp): Promise<void> {
  const frame = new DataFrame(rows);
  return assert.rejects(plot(frame, { mark: 'bar', x: 'latency_ms', y: 'node', ...options }), message);
}

test('errors suggest the nearest name', async () => {
  await fails(
    { x: 'latency' },
    /unknown column: latency \(did you mean latency_ms\?\)\nThere are: node, role/,
  );
  await fails({ facet: 'rol' }, /did you mean role/);
  await fails({ mark: 'bars' }, /unknown mark: bars \(did you mean bar\?\)/);
  await fails({ x: { field: 'latency_ms', aggregate: 'meen' } }, /did you mean mean/);
});

test('refuses an axis without a column', async () => {
  await fails({ x: {} }, /x has no column/);
  await fails({ y: undefined }, /y is missing/);
});

test('refuses zeros on a logarithmic scale', async () => {
  const zeros = rows.map((row) => ({ ...row, waited_ms: 0 }));
  const ranges = { field: 'waited_ms', scale: 'log', bin: true } as const;
  await assert.rejects(plot(zeros, { mark: 'point', x: 'node', y: 'role', color: ranges }), /waited_ms/);
});

test('refuses a value that is not a table', async () => {
  await assert.rejects(plot(42 as never, { mark: 'bar', x: 'a', y: 'b' }), /expected a table, received 42/);
});

test('a plot without values says what is missing', async () => {
  assert.deepEqual(await plot([] as typeof rows, { mark: 'bar', x: 'node', y: 'role' }), {
    name: 'plot',
    title: 'This plot',
    missing: 'no rows for it',
  });
  const nothing = { mark: 'line', x: 'node', y: { field: 'ms', scale: 'log' } } as const;
  assert.match(JSON.stringify(await plot([{ node: 'raft1', ms: null }], nothing)), /"no value in ms"/);
});

test('draws any Vega-Lite spec, from rows or from its own data', async () => {
  const encoding = {
    x: { field: 'latency_ms', type: 'quantitative' },
    y: { field: 'node', type: 'nominal' },
  };
  assert.equal(bars(svgOf(await vegaLite({ mark: 'bar', encoding }, rows))), 3);
  assert.equal(bars(svgOf(await vegaLite({ mark: 'bar', encoding }, new DataFrame(rows)))), 3);
  const beside = {
    data: { values: rows },
    hconcat: [
      { mark: 'bar', encoding },
      { mark: 'bar', encoding },
    ],
  };
  assert.equal(bars(svgOf(await vegaLite(beside))), 6);
  const own = svgOf(await vegaLite({ mark: 'bar', encoding, width: 100, data: { values: rows } }));
  assert.ok(svgSize(own)[0] < 200);
});

test('a spec has the width of a page if the option width is undefined', async () => {
  const spec = { mark: 'bar', encoding: { x: { field: 'latency_ms', type: 'quantitative' } } };
  const sizeWith = async (width: 'full' | undefined) => svgSize(svgOf(await vegaLite(spec, rows, { width })));
  assert.deepEqual(await sizeWith(undefined), await sizeWith('full'));
});

test('draws an interactive spec in its initial state', async () => {
  const x = { field: 'latency_ms', type: 'quantitative' };
  const brushed = { params: [{ name: 'brush', select: 'interval' }], mark: 'bar', encoding: { x } };
  const chosen = { transform: [{ filter: { param: 'brush' } }], mark: 'bar', encoding: { x } };
  assert.equal(bars(svgOf(await vegaLite({ hconcat: [brushed, chosen] }, rows))), 6);
});

test('explains why a spec cannot be drawn', async () => {
  const x = (field: string) => ({ mark: 'bar', encoding: { x: { field, type: 'quantitative' } } });
  await assert.rejects(vegaLite(x('latency'), rows), /did you mean latency_ms/);
  await assert.rejects(vegaLite(x('latency_ms')), /the spec has no data/);
  await assert.rejects(
    vegaLite({ encoding: {} }, rows),
    /^UserError: Vega-Lite cannot draw this: Invalid specification\. Make sure/,
  );
  const { encoding } = x('latency_ms');
  const missing = [{ latency_ms: null }];
  await assert.rejects(vegaLite({ mark: 'point', encoding }, missing), /nothing to draw: no row has a value/);
  await assert.rejects(vegaLite({ layer: [{ mark: 'barr', encoding }] }, rows), /did you mean bar\?/);
  await assert.rejects(vegaLite({ mark: 'bar', encoding, width: 'container' }, rows), /container/);
});

test('refuses data that cannot be read, without waiting for it', { timeout: 60_000 }, async (context) => {
  const data = { url: 'data/cars.json' };
  const encoding = { x: { field: 'Miles_per_Gallon', type: 'quantitative' } };
  await assert.rejects(
    vegaLite({ data, mark: 'point', encoding }),
    /^UserError: cannot read the data at data\/cars\.json\n.*no such file.*\n.*begins at \//,
  );
  const url = join(temporaryFolder(context), 'latin1.csv');
  writeFileSync(url, 'Größe\n1\n', 'latin1');
  await assert.rejects(vegaLite({ data: { url }, mark: 'point', encoding }), /expected text in UTF-8/);
});

function svgOf(drawing: Drawing): string {
  assert.ok('svg' in drawing);
  return drawing.svg;
}

/** The distinct styles of the points in a plot. */
function symbols(svg: string): Set<string> {
  const points = svg.match(/<path aria-label[^>]*aria-roledescription="point"[^>]*>/g) ?? [];
  return new Set(points.map((one) => `${/ d="([^"]+)"/.exec(one)![1]} ${/ stroke="([^"]+)"/.exec(one)![1]}`));
}

function bars(svg: string): number {
  return svg.match(/aria-roledescription="bar"/g)?.length ?? 0;
}
