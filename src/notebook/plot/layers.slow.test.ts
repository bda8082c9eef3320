import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { DataRow } from '../data/rows.js';
import type { PlotOptions } from './options.js';
import { plot } from './plot.js';

type Options = Partial<PlotOptions<DataRow>>;

const trials = (fault: string, kind: string, rates: number[]) => rates.map((rate) => ({ fault, kind, rate }));
const reads = [...trials('none', 'read', [90, 100, 110]), ...trials('hog', 'read', [45, 50, 55])];
const writes = [...trials('none', 'write', [9, 10, 11]), ...trials('hog', 'write', [1, 2, 3])];
const seconds = [0, 1, 2, 3, 4, 8, 9, 10].flatMap((second) => [5, 6].map((rate) => ({ second, rate })));
const overTime = { mark: 'line', x: 'second', y: { field: 'rate', aggregate: 'mean' } } as const;

// Student's t for two degrees of freedom is 4.303, and 4.303 × 10 / √3 is 24.84
test('error bars span the 95 % interval of the mean, also below 0 if the values do', async () => {
  assert.deepEqual(errorBars(await draw(reads, { interval: true })), [
    [75.16, 124.84],
    [37.58, 62.42],
  ]);
  assert.deepEqual(errorBars(await draw(trials('hog', 'read', [-10, 0, 10]), { interval: true })), [
    [-24.84, 24.84],
  ]);
});

test('an interval that reaches 0 begins where a logarithmic axis does', async () => {
  const svg = await draw(trials('hog', 'read', [10, 20, 30]), {
    x: { field: 'rate', scale: 'log' },
    interval: true,
  });
  assert.deepEqual(errorBars(svg), [[10, 44.84]]);
});

test.for<Options>([{ color: 'kind' }, { facet: 'kind' }, { y: 'kind', color: 'fault' }])(
  'reads and writes each have their own baseline: %j',
  async (options) => {
    const svg = await draw([...reads, ...writes], { ...options, baseline: 'none', labels: true });
    assert.deepEqual(labels(svg), ['100%', '50%', '100%', '20%']);
  },
);

test('a share that is the same in each block has no doubt, and its dots are shares too', async () => {
  const blocks = reads.map((row, i) => ({ ...row, block: i % 3 }));
  const svg = await draw(blocks, { baseline: 'none', interval: true, points: true });
  assert.deepEqual(errorBars(svg), [[0.5, 0.5]]);
  assert.deepEqual(numbersOf(svg, 'circle').flat(), [0.9, 1, 1.1, 0.45, 0.5, 0.55]);
});

test('a baseline with a colour of its own serves all colours', async () => {
  const roles = reads.map((row) => ({ ...row, role: row.fault === 'none' ? 'nobody' : 'leader' }));
  assert.deepEqual(labels(await draw(roles, { color: 'role', baseline: 'none', labels: true })), [
    '100%',
    '50%',
  ]);
});

test('mixed means are refused, and notes tell of single trials, and values beyond an axis', async () => {
  await assert.rejects(draw([...reads, ...writes], { interval: true }), /mix rows that differ in kind/);
  assert.match(await draw(reads.slice(0, 4), { interval: true }), /No interval: 1 of 2/);
  assert.match(await draw(seconds.slice(1, 3), { ...overTime, interval: true }), /No interval: 2 of 2/);
  assert.match(
    await draw(reads, { x: { field: 'rate', domain: [0, 95] } }),
    /from 0 to 95".*Beyond the axes: 2 of 6/s,
  );
});

test('a line and its band break at missing seconds, but not between 8 and 12 workers', async () => {
  const pieces = (svg: string, role = 'line') =>
    new RegExp(`"${role} mark"[^>]* d="([^"]+)`).exec(svg)?.[1]?.match(/M/g)?.length;
  const svg = await draw(seconds, { ...overTime, interval: true });
  assert.deepEqual([pieces(svg), pieces(svg, 'area')], [2, 2]);
  assert.equal(pieces(await draw(seconds, { ...overTime, connect: true })), 1);
  const dates = seconds.map(({ second, rate }) => ({ second: new Date(1.8e12 + 1000 * second), rate }));
  assert.equal(pieces(await draw(dates, overTime)), 2);
  const load = [1, 2, 3, 4, 5, 6, 7, 8, 12, 16].map((workers) => ({ workers, rate: 5 }));
  assert.equal(pieces(await draw(load, { ...overTime, x: 'workers' })), 1);
});

test('each panel shades its own fault once, to the end if it was not lifted', async () => {
  const runs = [
    { from: 2, to: 4 },
    { from: 5, to: null },
    { from: null, to: null },
  ];
  const table = runs.flatMap((times, run) => seconds.map((row) => ({ ...row, ...times, run })));
  const svg = await draw(table, { ...overTime, facet: 'run', shade: { from: 'from', to: 'to' } });
  assert.deepEqual(numbersOf(svg, 'rect mark'), [
    [2, 4],
    [5, 10],
  ]);
});

test('an axis makes room for its reference line', async () => {
  const svg = await draw(reads, { x: { field: 'rate', scale: 'log', reference: 5000 } });
  assert.deepEqual(numbersOf(svg, 'rule mark'), [[5000]]);
  assert.equal(ticks(svg)[0]?.at(-1), '5,000');
});

test('a cumulative distribution counts ties together, and keeps the tail of many rows', async () => {
  const steps = async (all: (number | null)[]) => {
    const drawing = await plot(
      all.map((ms) => ({ ms })),
      { mark: 'ecdf', x: 'ms' },
    );
    return Object(drawing).spec.data.values.map(Object.values);
  };
  assert.deepEqual(await steps([10, 2, null, 2, 1]), [
    [1, 0],
    [1, 0.25],
    [2, 0.75],
    [10, 1],
  ]);
  const many = await steps(Array.from({ length: 10_000 }, (_, i) => i + 1));
  assert.ok(many.length < 500);
  assert.deepEqual(many.slice(-2), [
    [9_999, 0.9999],
    [10_000, 1],
  ]);
});

test.for([['hog'], ['A hog'], 'ascending', 'x'].map((sort) => ({ sort })))(
  'sorts and renames: $sort',
  async ({ sort }) => {
    const y = { field: 'fault', sort, rename: { none: 'Healthy', hog: 'A hog' } };
    assert.match(await draw(reads, { y, baseline: 'none' } as Options), /2 values: A hog, Healthy"/);
  },
);

test.for([0, 1, 7, 14, 16_500, 0.03])('small panels have three labelled ticks, up to %d', async (most) => {
  const table = ['a', 'b', 'c'].flatMap((name) => [0, most].map((rate) => ({ name, rate })));
  const svg = await draw(table, { mark: 'point', y: 'rate', facet: 'name', width: 'column', height: 50 });
  const axes = svg.match(/role-axis-label.*?<\/g>/g) ?? [];
  assert.equal(axes.length, 4);
  for (const axis of axes) assert.ok(axis.split('opacity="1"').length > 3, axis);
});

test('a wrong use is refused with what there is', async () => {
  const fails = (options: object, message: RegExp, table = reads) =>
    assert.rejects(draw(table, options), message);
  await fails({ baseline: 'healthy' }, /unknown baseline: healthy\nThere are: none, hog/);
  await fails({ baseline: 'none', color: 'kind' }, /no baseline none for .*kind = write/, [
    ...reads,
    ...writes.slice(3),
  ]);
  await fails({ baseline: 'none' }, /no mean of rate above 0/, trials('none', 'read', [0]));
  await fails({ y: { field: 'fault', sort: ['cpu'] } }, /y\.sort: cpu.*\nThere are: none, hog/);
  await fails({ y: { field: 'fault', rename: { cpu: 'CPU' } } }, /y\.rename: cpu.*\nThere are: none, hog/);
  await fails({ x: { field: 'rate', aggregate: 'max' }, interval: true }, /not a max/);
  await fails({ mark: 'boxplot', interval: true }, /Marks with this option: bar, point, line/);
  await fails({ interval: 'band' }, /only a line/);
  await fails({ interval: true, stack: true }, /a stack has no/);
  await fails({ labels: 'rates' }, /There are: fault, kind, rate/);
  await fails({ shade: [1, 2] }, /Expected: \{ from/);
  await fails({ y: { field: 'fault', reference: 1 } }, /fault is no axis of numbers/);
  await fails({ x: { field: 'rate', scale: 'log', domain: [0, 5] } }, /must be above 0/);
  await fails({ mark: 'ecdf' }, /takes its values from x/);
});

const doubling = [1, 2, 4, 8, 16].map((workers) => ({ workers, rate: workers / 8 }));
const overWorkers = { mark: 'line', x: 'workers', y: 'rate' } as const;

test('a logarithmic axis over 1 to 16 ends at 20', async () => {
  const svg = await draw(doubling, { ...overWorkers, x: { field: 'workers', scale: 'log' } });
  assert.deepEqual(ticks(svg)[0], ['1', '2', '5', '10', '20']);
});

test('an axis has the given ticks, and shares its format with the labels', async () => {
  const svg = await draw(doubling, {
    mark: 'line',
    x: { field: 'workers', scale: 'log', ticks: [1, 2, 4, 8, 16] },
    y: { field: 'rate', ticks: [0, 1.25], format: '.1%' },
    labels: true,
  });
  assert.deepEqual(ticks(svg), [
    ['1', '2', '4', '8', '16'],
    ['0.0%', '125.0%'],
  ]);
  assert.deepEqual(labels(svg), ['12.5%', '25.0%', '50.0%', '100.0%', '200.0%']);
  await assert.rejects(draw(reads, { x: { field: 'rate', format: '%.1f' } }), /a d3 format/);
  await assert.rejects(draw(reads, { y: { field: 'fault', ticks: [1] } }), /not drawn as numbers/);
});

test('withoutNotes leaves out the notes', async () => {
  const x = { field: 'rate', domain: [0, 60] } as const;
  assert.match(await draw(reads, { x }), /Beyond the axes/);
  assert.doesNotMatch(await draw(reads, { x, withoutNotes: true }), /Beyond the axes/);
});

test('a dot at 0 stays clear of the edge if only x is limited', async () => {
  const svg = await draw([{ workers: 3, rate: 0 }, ...doubling], {
    ...overWorkers,
    x: { field: 'workers', domain: [0, 9] },
    height: 100,
  });
  const [, y] = svg.match(/rate: 0"[^>]*"point" transform="translate\([\d.]+,([\d.]+)/) ?? [];
  assert.ok(Number(y) <= 97, y);
});

test('the legend moves, or is left out', async () => {
  const place = async (legend: Options['legend']) => {
    const svg = await draw(reads, { color: 'fault', legend });
    return svg.match(/role-legend".*?translate\((?<x>[^,]+),(?<y>[^)]+)/)?.groups;
  };
  assert.ok(Number((await place('top'))?.['y']) < -40, 'above the title of the y axis');
  assert.ok(Number((await place('right'))?.['x']) > 500);
  assert.equal(await place('none'), undefined);
});

test('names on the x axis are only turned if they would collide', async () => {
  const rows = [1, 2, 3, 4, 5].map((rate) => ({ rate, fault: `CPU contention ${rate}` }));
  assert.match(
    await draw(rows, { x: 'fault', y: 'rate' }),
    /"middle" transform="translate\([^)]*\)"[^>]*>CPU/,
  );
  assert.match(await draw(rows, { x: 'fault', y: 'rate', width: 'column' }), /rotate\(270/);
});

test('a box is wide, and with points its outlier is drawn once', async () => {
  const svg = await draw(trials('hog', 'read', [1, 2, 3, 4, 99]), {
    mark: 'boxplot',
    x: 'fault',
    y: 'rate',
    points: true,
  });
  assert.equal(numbersOf(svg, '(?:circle|point)').length, 5);
  assert.match(svg, /h48v/);
});

test('a heat map is red below 0 and pale at 0, and its labels have the same decimals', async () => {
  const rows = [-50, 0, 1.234].map((rate, i) => ({ rate, kind: 'read', fault: `f${i}` }));
  const svg = await draw(rows, { mark: 'rect', x: 'kind', color: 'rate', labels: true });
  assert.deepEqual(labels(svg), ['−50.0', '0.0', '1.2']);
  assert.match(svg, /rate: −50"[^>]*fill="rgb\(178, 24, 43/);
  assert.match(svg, /rate: 0"[^>]*fill="rgb\(247, 247, 247/);
});

test('a heat map grows until its labels fit, and marks those that a given width cuts short', async () => {
  const rows = Array.from({ length: 30 }, (_, workers) => ({ rate: 16_086, workers, fault: 'none' }));
  const heatMap = { mark: 'rect', x: 'workers', color: 'rate', labels: true } as const;
  assert.deepEqual(labels(await draw(rows, heatMap)), Array(30).fill('16,086'));
  assert.match(labels(await draw(rows, { ...heatMap, width: 'full' }))[0] ?? '', /…$/);
});

test('a line with many points has smaller dots', async () => {
  const radius = async (rows: DataRow[]) =>
    Number((await draw(rows, overWorkers)).match(/"point"[^>]* d="M([\d.]+)/)?.[1]);
  const many = Array.from({ length: 60 }, (_, workers) => ({ workers, rate: 1 }));
  assert.ok((await radius(many)) < (await radius(doubling)) / 2);
});

/** The visible labels of each axis. */
function ticks(svg: string) {
  return [...svg.matchAll(/role-axis-label.*?<\/g>/g)].map(([axis]) =>
    [...axis.matchAll(/opacity="1">([^<]+)/g)].map(([, text]) => text),
  );
}

async function draw(table: DataRow[], options: Options): Promise<string> {
  const drawn = await plot(table, { mark: 'bar', x: 'rate', y: 'fault', ...options });
  assert.ok('svg' in drawn);
  assert.equal(drawn.caption, undefined, 'Vega has no warning');
  return drawn.svg;
}

/** The numbers with which Vega describes each mark of a kind to a screen reader. */
function numbersOf(svg: string, role: string): number[][] {
  const marks = svg.matchAll(new RegExp(`aria-label="([^"]*)"[^>]*roledescription="${role}"`, 'g'));
  return [...marks].map(([, text = '']) =>
    [...text.replaceAll('−', '-').matchAll(/: (-?[\d.]+)/g)].map(([, one]) => Number(Number(one).toFixed(2))),
  );
}

const errorBars = (svg: string) => numbersOf(svg, 'rule mark').filter(({ length }) => length === 2);
const labels = (svg: string) => [...svg.matchAll(/"text mark"[^>]*>([^<]*)/g)].map(([, text]) => text);

test('a logarithmic axis ends near the data, also with intervals and ticks', async () => {
  const load = [1, 4, 16].flatMap((workers) => [5, 6].map((rate) => ({ workers, rate })));
  const x = { field: 'workers', scale: 'log', ticks: [1, 4, 16] } as const;
  assert.match(
    await draw(load, { mark: 'line', x, y: 'rate', interval: 'bars' }),
    /log scale with values from 1 to 20\b/,
  );
});

test('a histogram has its bins within its domain', async () => {
  const waits = [0.5, 1.5, 1.6, 4.5, 10_000].map((ms) => ({ ms }));
  const svg = await draw(waits, { x: { field: 'ms', bin: 5, domain: [0, 5] }, y: { aggregate: 'count' } });
  assert.equal(svg.match(/aria-roledescription="bar"/g)?.length, 3);
  assert.match(svg, /Beyond the axes: 1 of 5 rows/);
});

test('a column of performance has a title with its unit', async () => {
  const runs = [{ fault_label: 'Freeze', p99_ms: 3 }];
  assert.match(await draw(runs, { x: 'p99_ms', y: 'fault_label', interval: true }), />p99 latency \(ms\)</);
  assert.match(
    await draw(runs, { x: { field: 'p99_ms', aggregate: 'max' }, y: 'fault_label' }),
    />max of p99_ms</,
  );
});

test('a reference line has its label, on either axis', async () => {
  const x = { field: 'second', reference: { at: 3, label: 'Deploy' } };
  const y = { field: 'rate', reference: { at: 9, label: "Our 'limit'" } };
  const svg = await draw(seconds, { mark: 'point', x, y });
  assert.deepEqual(labels(svg), ['Deploy', "Our 'limit'"]);
  assert.deepEqual(numbersOf(svg, 'rule mark'), [[3], [9]]);
  const wrong = { field: 'rate', reference: { value: 9 } as never };
  await assert.rejects(draw(reads, { x: wrong }), /x\.reference is .*at: /s);
});

test('lines that only meet hide nothing, but one that lies on another does', async () => {
  const line = (run: string, rates: number[]) => rates.map((rate, second) => ({ run, second, rate }));
  const options = { mark: 'line', x: 'second', y: 'rate', color: 'run' } as const;
  const first = line('a', [5, 0, 0, 6, 7]);
  assert.doesNotMatch(await draw([...first, ...line('b', [4, 0, 0, 3, 2])], options), /Hidden/);
  assert.match(await draw([...first, ...line('b', [5, 0, 0, 6, 7])], options), /Hidden.*5 of 10/);
});

test('a distribution of latencies has a title with its unit', async () => {
  const requests = [1, 2].map((latency_ms) => ({ latency_ms }));
  assert.match(await draw(requests, { mark: 'ecdf', x: 'latency_ms', y: undefined }), />Latency \(ms\)</);
});

test('settings lose the ending that all have, and are known by either name', async () => {
  const table = reads.map(({ fault, rate }) => ({ setting: `${fault}, 9 workers`, rate }));
  for (const ending of ['', ', 9 workers']) {
    const y = { field: 'setting', rename: { [`hog${ending}`]: 'Busy' } };
    const svg = await draw(table, { y, color: 'setting', baseline: `none${ending}`, labels: true });
    assert.deepEqual(ticks(svg).at(-1), ['none', 'Busy']);
    assert.deepEqual(labels(svg), ['100%', '50%']);
    assert.match(svg, />9 workers</);
  }
});

test('a shade without an end reaches the end of the axis', async () => {
  const table = [0, 29].map((second) => ({ second, rate: 1 }));
  assert.match(await draw(table, { ...overTime, shade: { from: 7 } }), /values from 0 to 29"/);
});

test('a line has no note for the times beyond its domain', async () => {
  assert.doesNotMatch(await draw(seconds, { ...overTime, x: { field: 'second', domain: [1, 3] } }), /Beyond/);
});

test('bars at numbers fill most of their room', async () => {
  const table = [0, 1, 2, 3].map((hogs) => ({ hogs, rate: 5 }));
  const svg = await draw(table, { x: 'hogs', y: 'rate', width: 'column' });
  assert.ok(Number(/"bar" d="M[^h]*h([\d.]+)/.exec(svg)?.[1]) > 40);
});

test('Unix times in ns, which a frame has as text, are times', async () => {
  const table = ['1798367805964000000', '1798367810976000000'].map((time_ns) => ({ time_ns, rate: 1 }));
  assert.match(await draw(table, { mark: 'line', x: 'time_ns', y: 'rate' }), /for a utc scale/);
});

test.for([
  { mark: 'bar', interval: true },
  { mark: 'bar', points: true },
  { mark: 'boxplot' },
  { mark: 'area' },
] as const)('the keys of a legend are as transparent as the marks of %j', async (options) => {
  const rows = ['read', 'write'].flatMap((kind) =>
    [1, 1, 2, 2].map((workers, rate) => ({ kind, workers, rate })),
  );
  const svg = await draw(rows, { ...options, x: 'workers', y: 'rate', color: 'kind' });
  const opacityIn = (group: string) =>
    /opacity="(0\.\d+)"/.exec(new RegExp(`${group}[^>]*><path[^>]*`).exec(svg)![0])?.[1];
  assert.equal(opacityIn('role-legend-symbol'), opacityIn('mark-(rect|area) role-mark'));
});
