import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { DataRow } from '../data/rows.js';
import type { PlotOptions } from './options.js';
import { plot } from './plot.js';

const trials = (names: object, rates: number[]) => rates.map((rate) => ({ ...names, rate }));
const hogs = [
  ...trials({ label: 'No fault', fault: 'none', target_role: 'none', severity: null }, [90, 100, 110]),
  ...trials({ label: 'Control', fault: 'control', target_role: 'none', severity: null }, [80, 100, 120]),
  ...trials({ label: '1 hog', fault: 'hogs', target_role: 'leader', severity: 1 }, [45, 50, 55]),
  ...trials({ label: '2 hogs', fault: 'hogs', target_role: 'leader', severity: 2 }, [20, 25, 30]),
];

async function svgOf(rows: object[], options: PlotOptions<DataRow>): Promise<string> {
  const drawing = await plot(rows as DataRow[], options);
  assert.ok('svg' in drawing);
  return drawing.svg;
}

test('many rows for one bar name the option that averages them', async () => {
  assert.match(await svgOf(hogs, { mark: 'bar', x: 'rate', y: 'label' }), /add interval: true/);
  const many = trials({ label: 'a' }, [...Array(900).keys()]);
  assert.match(await svgOf(many, { mark: 'bar', x: 'label', y: 'rate' }), /add interval: true/);
});

test('boxes warn if they pool levels', async () => {
  const pooled = await svgOf(hogs, { mark: 'boxplot', x: 'rate', y: 'fault' });
  assert.match(pooled, /Some boxes mix rows that differ in severity/);
  const reads = hogs.map((row) => ({ ...row, setting: Reflect.get(row, 'label'), kind: 'read' }));
  for (const options of [{ y: 'label' }, { y: 'fault', color: 'label' }, { y: 'fault', facet: 'label' }])
    assert.doesNotMatch(await svgOf(reads, { mark: 'boxplot', x: 'rate', ...options }), /mix/);
});

test.for(['database', 'workers', 'target_role', 'label'])(
  'boxes warn if they pool several of %s',
  async (column) => {
    const rows = [1, 2].flatMap((value) => trials({ fault: 'hogs', [column]: `${value}` }, [1, 2]));
    assert.match(
      await svgOf(rows, { mark: 'boxplot', x: 'rate', y: 'fault' }),
      new RegExp(`differ in ${column}`),
    );
  },
);

test('a role that has its own baseline is divided by that one', async () => {
  const rows = [
    ...trials({ label: 'No fault', target_role: 'leader' }, [100]),
    ...trials({ label: 'No fault', target_role: 'follower' }, [50]),
    ...trials({ label: 'Slow', target_role: 'leader' }, [10]),
    ...trials({ label: 'Slow', target_role: 'follower' }, [10]),
  ];
  const options = { color: 'target_role', baseline: 'No fault', labels: true };
  assert.match(await svgOf(rows, { mark: 'bar', x: 'rate', y: 'label', ...options }), />10%<.*>20%</s);
});

test('a control does not keep faults on a role from their baseline, and bars have the figures’ colours', async () => {
  const options = { color: 'target_role', baseline: 'No fault', interval: true, labels: true };
  const svg = await svgOf(hogs, { mark: 'bar', x: 'rate', y: 'label', ...options });
  assert.match(svg, />50%<.*>25%</s);
  assert.match(svg, /fill="#f0a35e"/);
  assert.doesNotMatch(svg, /fill-opacity="0.5"/);
});

test('dots lie below boxes, and beside error bars', async () => {
  const boxes = await svgOf(hogs, { mark: 'boxplot', x: 'rate', y: 'label', points: true });
  assert.ok(boxes.indexOf('mark-symbol role-mark') < boxes.indexOf('mark-rect role-mark'));

  const bars = await svgOf(hogs.slice(0, 3), {
    mark: 'bar',
    x: 'rate',
    y: 'label',
    points: true,
    interval: true,
  });
  const yOf = (mark: string) =>
    Number(new RegExp(`"${mark}" transform="translate\\([\\d.]+,([\\d.]+)`).exec(bars)?.[1]);
  assert.ok(Math.abs(yOf('circle') - yOf('rule mark')) >= 3);
});

test('the names of grouped bars take two lines before they are turned', async () => {
  const faults = [
    'Network delay, 10 ms',
    'Memory limit, 40 MB',
    'CPU limit, 0.1 CPU',
    'Crash',
    'A "slow" disk',
  ];
  const rows = faults.flatMap((fault) => ['read', 'write'].map((kind) => ({ fault, kind, rate: 1 })));
  const bars = { mark: 'bar', x: 'fault', y: 'rate', color: 'kind' } as const;
  const [wide = '', medium = '', narrow = ''] = await Promise.all(
    [700, 420, 220].map((width) => svgOf(rows, { ...bars, width })),
  );
  assert.match(wide, />Memory limit, 40 MB<\/text>/);
  assert.match(medium, />Memory<\/tspan><tspan[^>]*>limit, 40 MB</);
  assert.match(medium, />Crash<\/text>/);
  assert.doesNotMatch(wide + medium, /rotate\(270\)/);
  assert.match(narrow, /rotate\(270\)[^>]*>Memory limit, 40 MB</);
});
