import assert from 'node:assert/strict';
import { test } from 'vitest';
import { svgSize } from '../../figures/render/svg.js';
import { loadVega } from '../../figures/render/view.js';
import type { PlotOptions } from '../plot/options.js';
import { plot } from '../plot/plot.js';
import { interactiveSpec } from './output.js';

const rows = [1, 2].flatMap((second) =>
  ['read', 'write'].flatMap((op) =>
    [9, 10, 11].map((ms) => ({ second, workers: second, op, ms: ms * second })),
  ),
);
type Options = PlotOptions<(typeof rows)[number]>;
const mean = { field: 'ms', aggregate: 'mean', title: 'Latency' } as const;

interface Scene {
  marktype?: string;
  tooltip?: object;
  items?: Scene[];
}

async function draw(options: Options, factor = 1) {
  const { spec, interaction, svg } = await plot(rows, options);
  assert.ok(interaction);
  const vega = await loadVega();
  const compiled = await interactiveSpec(spec, interaction, factor);
  assert.ok(compiled);
  const view = new vega.View(vega.parse(compiled), { renderer: 'none', logLevel: vega.Error }).finalize();
  await view.runAsync();
  return { view, svg, zooms: JSON.stringify(compiled).includes('wheel') };
}

/** Returns the tooltips of all marks of a type, as texts. */
async function tooltips(type: string, options: Options): Promise<string> {
  const textsIn = ({ marktype, items = [] }: Scene): string[] =>
    marktype === type
      ? items.map(({ tooltip = {} }) => Object.entries(tooltip).flat().join(' | '))
      : items.flatMap(textsIn);
  const { view } = await draw(options);
  return textsIn(Object(view.scenegraph()).root).join('\n');
}

test('a bar, its error bar and a band tell the mean and its interval', async () => {
  // 10 ± 4.303 / √3
  const expected = /^Workers \| 1 \| Latency \| 10 \(95% confidence interval: 7\.516 to 12\.48\)/m;
  const options = { x: 'workers', y: mean, color: 'op', interval: true } as const;
  assert.match(await tooltips('rect', { mark: 'bar', ...options }), expected);
  assert.match(await tooltips('rule', { mark: 'bar', ...options }), expected);
  assert.match(await tooltips('area', { mark: 'line', ...options }), expected);
});

test.for<[string, string, Options, string]>([
  [
    'a single run',
    'symbol',
    { mark: 'bar', x: mean, y: 'op', points: true },
    'Latency, single value | 22 | op | read',
  ],
  [
    'a labelled point',
    'symbol',
    { mark: 'point', x: 'second', y: 'ms', labels: 'op' },
    'op | read | Time (s) | 1 | ms | 9',
  ],
  ['a shade', 'rect', { mark: 'line', x: 'second', y: mean, shade: { from: 1.5 } }, 'Time (s) | 1.5 to 2'],
  ['a share', 'symbol', { mark: 'ecdf', x: 'ms' }, 'ms | 10 | CDF | 33.33 %'],
  [
    'the top of a stack',
    'rect',
    { mark: 'bar', x: 'workers', y: mean, color: 'op', stack: true },
    'Workers | 1 | Latency | 10 | op | read',
  ],
])('the tooltip of %s', async ([, type, options, expected]) => {
  const texts = await tooltips(type, options);
  assert.ok(texts.split('\n').includes(expected), texts);
});

test('a box tells its quartiles, but not how far it was moved aside', async () => {
  const texts = await tooltips('rect', { mark: 'boxplot', x: 'workers', y: 'ms', color: 'op' });
  assert.match(texts, /Q1 of ms \| 9\.5/);
  assert.doesNotMatch(texts, /0\.8/);
});

test('only an axis of time zooms', async () => {
  const line = { mark: 'line', y: mean, interval: true, shade: { from: 1.5 } } as const;
  assert.equal((await draw({ ...line, x: 'second', facet: 'op' })).zooms, true);
  assert.equal((await draw({ ...line, x: { field: 'workers', title: 'Reads/s' } })).zooms, false);
});

test('an enlarged plot has the proportions of its picture', async () => {
  const { view, svg } = await draw({ mark: 'bar', x: mean, y: 'op', color: 'op', labels: true }, 2);
  const enlarged = svgSize(await view.toSVG());
  for (const [i, px] of svgSize(svg).entries())
    assert.ok(Math.abs(Number(enlarged[i]) / px - 2) < 0.15, `${enlarged}`);
});
