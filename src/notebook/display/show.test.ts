import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, test } from 'vitest';
import { assertTells } from '../../../test/helpers/facts.js';
import { svgSize } from '../../figures/render/svg.js';
import { plot } from '../plot/plot.js';
import { type MimeBundle, tslabJupyter } from './display.js';
import { say, show, waitForOutputs } from './show.js';
import { vegaLite } from './vega-lite.js';

let shown: MimeBundle[];
beforeEach(() => {
  shown = [];
  tslabJupyter().lastWriteDisplayData = ({ data }) => shown.push(data);
});
afterEach(() => {
  tslabJupyter().lastWriteDisplayData = null;
});

const rows = [
  { node: 'raft1', latency_ms: 1.25 },
  { node: 'raft2', latency_ms: null },
];

test('say rounds numbers and escapes texts', () => {
  say`${3} of ${12345} took ${0.123456} s, ${null}, in ${'<b>a_b</b>'}`;
  assert.equal(shown[0]!['text/markdown'], '3 of 12,345 took 0.123 s, –, in &lt;b&gt;a\\_b&lt;/b&gt;');
  assert.equal(shown[0]!['text/plain'], '3 of 12,345 took 0.123 s, –, in <b>a_b</b>');
});

test('shows rows as a table, with dashes for missing values, and escapes markup', async () => {
  await show([...rows, { node: '<i>', latency_ms: 2 }]);
  const html = String(shown[0]!['text/html']);
  assert.match(
    html,
    /<th style="text-align:left;[^>]*>node<\/th><th style="text-align:right;[^>]*>latency_ms</,
  );
  assert.match(html, /<td style="text-align:left;[^>]*>raft2<\/td><td style="text-align:right;[^>]*>–</);
  assert.match(html, /&lt;i&gt;/);
});

test('shows a plot so large that its letters match the text of Jupyter, which has 14 px', async () => {
  const drawn = await plot(rows, { mark: 'bar', x: 'latency_ms', y: 'node' });
  assert.ok('svg' in drawn);
  let shownWidth = 0;
  tslabJupyter().lastWriteDisplayData = ({ data, metadata }) => {
    shown.push(data);
    shownWidth = Object(metadata)['image/png'].width;
  };
  await show(drawn);
  const [bundle] = shown;
  const png = Buffer.from(String(bundle!['image/png']), 'base64');
  const [width, height] = svgSize(drawn.svg);
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [2 * width, 2 * height].map(Math.ceil));
  const sizes = [...drawn.svg.matchAll(/font-size="([\d.]+)px"/g)].map(([, px]) => Number(px));
  const shownSizes = new Set(sizes.map((px) => ((px * shownWidth) / width).toFixed(2)));
  assert.deepEqual(shownSizes, new Set(['14.10', '14.25']), 'labels and titles');
  assert.deepEqual(Object.keys(bundle!), ['image/png', 'application/vnd.vega.v5+json', 'text/plain']);
});

test('a spec of the user is only interactive if it asks for that', async () => {
  const encoding = { x: { field: 'latency_ms', type: 'quantitative' } };
  await show(vegaLite({ mark: { type: 'point', tooltip: true }, encoding }, rows));
  await show(vegaLite({ mark: 'point', encoding }, rows));
  assert.match(JSON.stringify(shown[0]!['application/vnd.vega.v5+json']), /v5\.json.*raft2.*tooltip/);
  assert.deepEqual(Object.keys(shown[1]!), ['image/png', 'text/plain']);
});

test('a plot of much data is only a picture', async () => {
  const column = 'a long name '.repeat(10);
  const many = Array.from({ length: 2000 }, (_, i) => ({ i, [column]: i }));
  await show(plot(many, { mark: 'point', x: 'i', y: { field: column, title: null } }));
  assert.deepEqual(Object.keys(shown[0]!), ['image/png', 'text/plain']);
});

test('a figure without data says what is missing', async () => {
  await show({ name: 'outage', title: 'Outages', missing: 'no usable run in which the leader was lost' });
  assertTells(String(shown[0]!['text/plain']), 'Outages', 'left out', 'no usable run');
});

test('show fails outside of a notebook', async () => {
  tslabJupyter().lastWriteDisplayData = null;
  await assert.rejects(show(rows), /npm run jupyter/);
});

test('a function whose result is shown can itself await an output', async () => {
  const compute = async () => {
    await pause(1);
    await show([{ step: 'inner' }]);
    return [{ step: 'outer' }];
  };
  await show(compute());
  assert.match(shown.map((bundle) => bundle['text/plain']).join(), /inner.*outer/s);
});

const shownTexts = () => shown.map((bundle) => bundle['text/plain']).join();

test('sentences and tables appear in the order of the calls, even without await', async () => {
  show(pause(5, [{ step: 'first' }]));
  say`second`;
  show([{ step: 'third' }]);
  say`fourth`;
  await waitForOutputs();
  assert.match(shownTexts(), /first.*second.*third.*fourth/s);
});

test('a function whose result is awaited and shown can say something before the result', async () => {
  const compute = async () => {
    await pause(1);
    say`inner`;
    return [{ step: 'outer' }];
  };
  await show(compute());
  assert.match(shownTexts(), /inner.*outer/s);
});
