import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, test, vi } from 'vitest';
import { EXAMPLE } from '../../../test/helpers/data/example.js';
import { layoutAt } from '../../../test/helpers/figures/text-boxes.js';
import { smallestFontPx, svgSize } from '../../figures/render/svg.js';
import { danfojs } from '../../frames/danfo.js';
import { openDataset } from '../data/data.js';
import { plot } from '../plot/plot.js';
import type { Savable } from './drawing.js';
import { waitForOutputs } from './show.js';
import type { Style } from './style.js';
import { vegaLite } from './vega-lite.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'save-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const rows = [
  { node: 'raft1', ms: 2 },
  { node: 'raft2', ms: 5 },
];
const bars = (values = rows) => plot(values, { mark: 'bar', x: 'ms', y: 'node' });
const points = { mark: 'point', encoding: { x: { field: 'ms', type: 'quantitative' } } };

async function saved(drawing: Savable, name: string, style?: Style): Promise<string> {
  await drawing.save(join(folder, name), style);
  return readFileSync(join(folder, name), 'latin1');
}

const savedWidth = async (drawing: Savable, style?: Style) =>
  svgSize(await saved(drawing, 'x.svg', style))[0];

test('saves the format that the extension names, 3.33 inches wide', async () => {
  const drawing = await bars();
  assert.match(await saved(drawing, 'new/x.PDF'), /^%PDF.*MediaBox \[0 0 240 .*FontFile2/s);
  assert.equal(await savedWidth(drawing), 320);
  assert.equal(Buffer.from(await saved(drawing, 'x.png'), 'latin1').readUInt32BE(16), 1000);
  assert.deepEqual(JSON.parse(await saved(drawing, 'x.vl.json')).data.values, rows);
});

test('lays a plot out again with the width and letters of a paper', async () => {
  const svg = await saved(bars(), 'x.svg', { width: '4in', fontSize: 9, palette: { strong: '#123456' } });
  const scale = 384 / Number(/viewBox="0 0 ([\d.]+)/.exec(svg)?.[1]);
  assert.equal(Math.round(svgSize(svg)[0]), 384);
  assert.equal((smallestFontPx(svg) * scale * 0.75).toFixed(1), '9.0');
  assert.match(svg, /#123456/);
});

test('a drawing keeps its own width, unless save is given one', async () => {
  assert.equal(await savedWidth(plot(rows, { mark: 'bar', x: 'ms', y: 'node', width: 'full' })), 672);
  const sized = await vegaLite({ ...points, width: 500 }, rows);
  assert.equal(await savedWidth(sized), svgSize(sized.svg)[0]);
  assert.equal(await savedWidth(sized, { width: '3in' }), 288);
  assert.equal(await savedWidth(vegaLite({ hconcat: [points, points] }, rows)), 320);
});

test('a plot that does not fit into a column gets the full width', async () => {
  assert.equal(await savedWidth(bars([{ node: 'W'.repeat(40), ms: 1 }])), 672);
});

test('saves a figure, even after its dataset was closed', async () => {
  const data = await openDataset(EXAMPLE);
  const drawing = await data.figure('latency-distribution').finally(data.close);
  assert.equal(await savedWidth(drawing), 320);
});

test('a cell waits for its file, even without await', async () => {
  bars().save(join(folder, 'x.pdf'));
  await waitForOutputs();
  assert.deepEqual(readdirSync(folder), ['x.pdf']);
});

test('vegaLite warns if all marks vanish', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const x = { ...points.encoding.x, scale: { type: 'log', domainMin: 0 } };
  await vegaLite({ mark: 'bar', encoding: { x } }, rows);
  assert.match(String(warn.mock.calls), /all bars .*vanish/);
});

test('a failure says why, and leaves the old file', async () => {
  const path = join(folder, 'x.pdf');
  writeFileSync(path, 'old');
  await assert.rejects(bars([]).save(path), /x\.pdf.*no rows/s);
  await assert.rejects(bars().save(path, { width: '5mm' }), /x\.pdf.*more width/);
  await assert.rejects(bars().save(path, { width: 'wide' }), /wide.*84mm/s);
  await assert.rejects(bars().save(path, { fontSize: 90 }), /90.*4 to 24/s);
  await assert.rejects(bars().save(path, { font: 'absent.ttf' }), /absent\.ttf/);
  await assert.rejects(bars().save(path, { fontsize: 9 } as Style), /did you mean fontSize/);
  await assert.rejects(bars().save(join(folder, 'x.eps')), /x\.eps.*\.pdf, \.svg/s);
  assert.deepEqual(readdirSync(folder), ['x.pdf']);
  assert.equal(readFileSync(path, 'utf8'), 'old');
});

test('either member tells a drawing from one without data', async () => {
  const drawings = [await bars(), await bars([])];
  const bySvg: string[] = drawings.map((one) => ('svg' in one ? one.svg.slice(0, 4) : one.missing));
  const byMissing: string[] = drawings.map((one) => ('missing' in one ? one.missing : one.svg.slice(0, 4)));
  assert.deepEqual(bySvg, ['<svg', 'no rows for it']);
  assert.deepEqual(byMissing, bySvg);
});

test('a PNG has the dots per inch that are asked for', async () => {
  const png = await saved(bars(), 'x.png', { width: '3in', dpi: 600 });
  assert.equal(Buffer.from(png, 'latin1').readUInt32BE(16), 1800);
  await assert.rejects(saved(bars(), 'x.png', { dpi: 60_000 }), /dpi.*1200/s);
});

test('the grey theme has no colour', async () => {
  const drawing = await plot(rows, { mark: 'bar', x: 'ms', y: 'node', color: 'node' });
  const colour = /"#(?!(..)\1\1)[\da-f]{6}"/;
  assert.match(await saved(drawing, 'x.svg'), colour);
  assert.doesNotMatch(await saved(drawing, 'x.svg', { theme: 'grey' }), colour);
});

test('in the grey theme, lines differ in dashes, and points in shape', async () => {
  const two = rows.flatMap((row) => [1, 2].map((second) => ({ ...row, second })));
  const styles = async (mark: 'line' | 'point', pattern: RegExp, style?: Style) => {
    const svg = await saved(plot(two, { mark, x: 'second', y: 'ms', color: 'node' }), 'x.svg', style);
    return new Set([...svg.matchAll(pattern)].map(([, one]) => one)).size;
  };
  const [dashes, shapes] = [/"line mark"[^>]* stroke-dasharray="(.*?)"/g, /"point"[^>]* d="(.*?)"/g];
  assert.equal(await styles('line', dashes), 0);
  assert.equal(await styles('line', dashes, { theme: 'grey' }), 2);
  assert.equal(await styles('point', shapes), 1);
  assert.equal(await styles('point', shapes, { theme: 'grey' }), 2);
});

test('a plot takes the lengths that save takes', async () => {
  assert.equal(await savedWidth(plot(rows, { mark: 'bar', x: 'ms', y: 'node', width: '4in' })), 384);
});

// Student's t for two degrees of freedom is 4.303, and 4.303 × 10 / √3 is 24.84
test('a CSV file has the numbers that are drawn', async () => {
  const runs = [90, 100, 110].flatMap((rate, block) => [
    { fault: 'none', rate, block },
    { fault: 'hog, big', rate: rate / 2, block },
  ]);
  const options = { mark: 'bar', x: 'rate', y: 'fault', interval: true, points: true } as const;
  assert.match(
    await saved(plot(runs, options), 'x.csv'),
    /^fault,mean of rate,mean of rate \(low\),mean of rate \(high\)\nnone,100,75\.15\d*,124\.84\d*\n"hog, big",50,/,
  );
  assert.equal(
    await saved(plot(runs, { ...options, interval: false, baseline: 'none' }), 'x.csv'),
    'fault,share of rate\nnone,1\n"hog, big",0.5\n',
  );
  await assert.rejects(saved(vegaLite(points, rows), 'y.csv'), /y\.csv.*toCSV/s);
});

test('a figure saves its numbers, after its dataset was closed', async () => {
  const data = await openDataset(EXAMPLE);
  const [{ mean }] = await data.sql(
    `select avg(throughput_per_s) as mean from performance where kind = 'read' and run_id like 'load-reads-w01-%'`,
  );
  const drawing = await data.figure('baseline').finally(data.close);
  assert.match(
    await saved(drawing, 'x.csv'),
    new RegExp(`^configuration,.*,read,answered,${mean.toFixed(1)}`, 's'),
  );
});

test('a long title is wrapped, so that the plot still fits a column', async () => {
  const title = 'The tail of the latency of reads under each of the faults that we tried';
  assert.equal(await savedWidth(plot(rows, { mark: 'bar', x: 'ms', y: 'node', title })), 320);
});

test('a plot is not saved over a file that a frame or a query has read, unless it was saved here first', async () => {
  const table = 'node,ms\nraft1,2\n';
  for (const name of ['frame.csv', 'query.csv']) writeFileSync(join(folder, name), table);
  await danfojs().readCSV(join(folder, 'frame.csv'));
  const data = await openDataset(EXAMPLE);
  await data.sql(`from '${join(folder, 'query.csv')}'`).finally(data.close);
  for (const name of ['frame.csv', 'query.csv']) {
    await assert.rejects(saved(bars(), name), /would destroy the input/);
    assert.equal(readFileSync(join(folder, name), 'utf8'), table);
  }
  const own = await saved(bars(), 'own.csv');
  await danfojs().readCSV(join(folder, 'own.csv'));
  assert.equal(await saved(bars(), 'own.csv'), own);
});

test('tick labels keep a gap at any width', async () => {
  const x = { field: 'ms', type: 'quantitative', title: null, axis: { tickCount: 5 } } as const;
  for (let width = 90; width <= 130; width += 4) {
    const { texts } = await layoutAt(
      { data: { values: [{ ms: 500 }] }, mark: 'point', encoding: { x } },
      width,
    );
    const gaps = texts.slice(1).map(({ left }, i) => left - (texts[i]?.right ?? 0));
    assert.ok(gaps.length > 0 && Math.min(...gaps) >= 1, `${width} px: ${gaps}`);
  }
});
