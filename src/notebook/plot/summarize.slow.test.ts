import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import type { PerformanceSummaryRow } from '../../results/performance/summary-table.js';
import { frame } from '../data/frame.js';
import { type TableLike, tableRows } from '../data/rows.js';
import { toLatex } from '../display/to-latex.js';
import { plot } from './plot.js';
import { type SummarizeOptions, summarize } from './summarize.js';

function summarized(table: TableLike, options: SummarizeOptions) {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    return { rows: tableRows(summarize(table, options)), notes: write.mock.calls.join('') };
  } finally {
    write.mockRestore();
  }
}

const trials = (system: string, fault: string, values: readonly (number | null)[]) =>
  values.map((tput) => ({ system, fault, tput }));
const RUNS = [
  ...trials('Ours', 'none', [90, 100, 110]),
  ...trials('Ours', 'slow', [79, null, 81]),
  ...trials('Raft', 'none', [190, 200, 210]),
  ...trials('Raft', 'slow', [10, 20, 60]),
];
const BY_SYSTEM = { value: 'tput', by: ['system', 'fault'], baseline: { fault: 'none' } };

test.for([RUNS, frame(RUNS)].map((table) => ({ table })))(
  'each system has its own baseline, and a missing value is counted',
  ({ table }) => {
    const { rows, notes } = summarized(table, BY_SYSTEM);
    assert.deepEqual(
      Object.keys(rows[0] ?? {}),
      'system fault trials mean ci_low ci_high ratio ratio_ci_low ratio_ci_high p p_holm'.split(' '),
    );
    assert.deepEqual(
      rows.map(({ system, fault, trials, mean, ratio }) => [system, fault, trials, mean, ratio]),
      [
        ['Ours', 'none', 3, 100, 1],
        ['Ours', 'slow', 2, 80, 0.8],
        ['Raft', 'none', 3, 200, 1],
        ['Raft', 'slow', 3, 30, 0.15],
      ],
    );
    assert.match(notes, /Left out of the mean: 1 of 12 rows without tput/);
  },
);

test('a median of few values has no interval, and its ratio no p-value', () => {
  const { median, ci_low, ratio, p } = summarized(RUNS, { ...BY_SYSTEM, center: 'median' }).rows[3] ?? {};
  assert.deepEqual([median, ci_low, ratio, p], [20, null, 0.1, null]);
});

test('a spread replaces the interval, and p is corrected over the rows that have one', () => {
  const { rows } = summarized(RUNS, { ...BY_SYSTEM, spread: 'sd' });
  assert.deepEqual([rows[0]?.['sd'], rows[0]?.['ci_low'], rows[0]?.['p_holm']], [10, undefined, null]);
  assert.equal(rows[3]?.['p_holm'], 2 * Number(rows[3]?.['p']));
  assert.equal(rows[1]?.['p_holm'], rows[1]?.['p']);
  const { median, min, max } =
    summarized(RUNS, { ...BY_SYSTEM, center: 'median', spread: 'range' }).rows[3] ?? {};
  assert.deepEqual([median, min, max], [20, 10, 60]);
});

test.for([
  [{ center: 'median', spread: 'range' }, [100, 90, 110, 20, 10, 60], 'Medians; minimum to maximum.'],
  [{ spread: 'sd' }, [100, 90, 110, 30, 3.5425, 56.458], 'Means; ± standard deviation.'],
  [{ center: 'median', spread: 'range', baseline: 'none' }, [1, 0.9, 1.1, 0.2, 0.1, 0.6], 'Medians; minimum'],
] as const)('a plot with %j draws that, and says so', async ([options, expected, note]) => {
  const rows = [...trials('Ours', 'none', [90, 100, 110]), ...trials('Ours', 'slow', [10, 20, 60])];
  const drawing = await plot(rows, { mark: 'bar', x: 'tput', y: 'fault', ...options });
  assert.ok('spec' in drawing);
  const drawn = Object(drawing.spec).data.values.flatMap(Object.values).filter(Number.isFinite);
  assert.deepEqual(
    drawn.map((value: number) => Number(value.toPrecision(5))),
    expected,
  );
  assert.ok(drawing.svg.includes(note));
});

test('center and aggregate must agree', async () => {
  const x = { field: 'tput', aggregate: 'max' } as const;
  await assert.rejects(plot(RUNS, { mark: 'bar', x, y: 'fault', center: 'median' }), /leave out one of them/);
});

test('a group without a baseline or without values keeps its row, with a note', () => {
  const { rows, notes } = summarized(
    [...RUNS, ...trials('Paxos', 'slow', [5]), ...trials('Ours', 'crash', [null])],
    BY_SYSTEM,
  );
  assert.deepEqual(
    rows.slice(4).map(({ trials, mean, ratio }) => [trials, mean, ratio]),
    [
      [1, 5, null],
      [0, null, null],
    ],
  );
  assert.match(notes, /No mean for 1 row.*No baseline for 1 of 6 groups/s);
});

test.for([
  [{ value: 'tputs' }, /unknown column: tputs/],
  [{ value: 'fault' }, /needs numbers, but fault has 'none'/],
  [{ centre: 'median' }, /unknown option: centre/],
  [{ baseline: 'none' }, /Expected: columns and values/],
  [{ baseline: { fault: 'healthy' } }, /no row has the baseline.*fault: none, slow/s],
  [{ by: 'system' }, /the baseline has fault.*add it to "by"/],
] as const)('%o is refused', ([options, message]) => {
  assert.throws(() => summarize(RUNS, { ...BY_SYSTEM, ...options } as SummarizeOptions), message);
});

test('the study has the means and paired ratios of performance_summary, and p agrees with each interval', () =>
  withDataset(packagePath('data/shipped/study'), async (data) => {
    const runs = await data.query(`FROM performance WHERE workers = 9`);
    const stored = await data.query<PerformanceSummaryRow>(
      `FROM performance_summary WHERE workers = 9 AND ratio IS NOT NULL`,
    );
    assert.ok(stored.length > 40);
    for (const expected of stored) {
      const options = {
        value: expected.metric,
        by: ['setting', 'kind'],
        baseline: { setting: expected.baseline },
      };
      const row =
        summarized(runs, options).rows.find(
          ({ setting, kind }) => setting === expected.setting && kind === expected.kind,
        ) ?? {};
      for (const name of [
        'trials',
        'mean',
        'ci_low',
        'ci_high',
        'ratio',
        'ratio_ci_low',
        'ratio_ci_high',
      ] as const)
        assert.ok(
          Math.abs(Number(row[name]) - Number(expected[name])) < 1e-6,
          `${name} of ${expected.setting}`,
        );
      assert.equal(
        Number(row['p']) < 0.05,
        Number(row['ratio_ci_low']) > 1 || Number(row['ratio_ci_high']) < 1,
      );
    }
  }));

const textsOf = async (drawing: ReturnType<typeof plot>) => {
  const drawn = await drawing;
  return 'svg' in drawn ? [...drawn.svg.matchAll(/>([^<>]+)<\/(?:text|tspan)/g)].map(([, text]) => text) : [];
};

test('a heat map is relative to the baseline of each column', async () => {
  const options = {
    mark: 'rect',
    x: 'system',
    y: 'fault',
    color: 'tput',
    baseline: 'none',
    labels: true,
  } as const;
  const texts = await textsOf(plot(RUNS, options));
  for (const text of ['80%', '15%', '100%']) assert.ok(texts.includes(text), text);
});

test('a bar of a median has the interval of its order statistics, or a note', async () => {
  const rows = [...trials('Ours', 'none', [1, 2, 3, 4, 5, 60]), ...trials('Ours', 'slow', [1, 2])];
  const drawing = await plot(rows, {
    mark: 'bar',
    x: { field: 'tput', aggregate: 'median' },
    y: 'fault',
    interval: true,
  });
  assert.ok('spec' in drawing);
  const [first] = Object(drawing.spec).data.values;
  assert.deepEqual(
    ['', ' (low)', ' (high)'].map((end) => first[`median of tput${end}`]),
    [3.5, 1, 60],
  );
  assert.match(drawing.svg, /1 of 2 medians are of fewer than six values/);
});

test('dash keeps two percentiles of a system apart', async () => {
  const rows = [1, 2].flatMap((clients) =>
    Object.entries({ p50: 1, p99: 10 }).flatMap(([percentile, ms]) =>
      [-0.5, 0.5].map((noise) => ({ system: 'Ours', clients, percentile, ms: clients * ms + noise })),
    ),
  );
  const drawing = await plot(rows, {
    mark: 'line',
    x: 'clients',
    y: 'ms',
    color: 'system',
    dash: 'percentile',
    interval: true,
  });
  assert.ok('spec' in drawing);
  assert.deepEqual(
    Object(drawing.spec).data.values.map((row: Record<string, number>) => row['mean of ms']),
    [1, 10, 2, 20],
  );
  assert.match(drawing.svg, /aria-roledescription="line mark"[^>]*stroke-dasharray="6,2"/);
  assert.match(drawing.svg, /role-legend-symbol[^/]*stroke="#1a1a1a"[^/]*stroke-dasharray="6,2"/);
  assert.equal(drawing.svg.match(/aria-roledescription="area mark"/g)?.length, 2);
});

test('a palette by name keeps a colour when another name is left out, and must have every name', async () => {
  const options = { mark: 'bar', x: 'tput', y: 'system', color: 'system', interval: true } as const;
  const healthy = RUNS.filter(({ fault }) => fault === 'none');
  const drawing = await plot(healthy.slice(3), { ...options, palette: { Ours: '#ff0000', Raft: '#0000ff' } });
  assert.ok('svg' in drawing && drawing.svg.includes('#0000ff') && !drawing.svg.includes('#ff0000'));
  await assert.rejects(
    async () => plot(healthy, { ...options, palette: { Ours: 'red' } }),
    /no colour for Raft/,
  );
  await assert.rejects(
    async () => plot(healthy, { ...options, palette: ['red'] }),
    /each of Ours, Raft, but has only 1/,
  );
});

test('an axis of severities has their unit, if they share one', async () => {
  const rows = (unit: string | null) => [
    { severity: 0, severity_unit: null, tput: 3 },
    { severity: 1, severity_unit: 'ms', tput: 2 },
    { severity: 2, severity_unit: unit, tput: 1 },
  ];
  const options = { mark: 'line', x: 'severity', y: 'tput' } as const;
  assert.ok((await textsOf(plot(rows('ms'), options))).includes('Severity (ms)'));
  const hogs = rows('ms').map((row) => ({ ...row, severity_unit: 'burners' }));
  assert.ok((await textsOf(plot(hogs, options))).includes('Severity (CPU hogs)'));
  for (const unit of ['%', null]) assert.ok((await textsOf(plot(rows(unit), options))).includes('severity'));
  const counts = { mark: 'bar', x: { field: 'severity', aggregate: 'count' }, y: 'severity_unit' } as const;
  assert.ok((await textsOf(plot(rows('ms'), counts))).includes('count of severity'));
});

test('a LaTeX table has equal decimals in each column, and escaped text', () => {
  const rows = [
    { fault_name: '[5% loss] α', trials: 5, mean: 20_400.4, ratio_ci_low: 1, p: null },
    { fault_name: 'R&D', trials: 10, mean: 310.6, ratio_ci_low: -0.02571, p: 1e-9 },
    { fault_name: 'x', trials: 1, mean: 999, ratio_ci_low: 0.5, p: 0.25 },
  ];
  assert.equal(
    toLatex(rows),
    String.raw`\begin{tabular}{@{}lrrrr@{}}
\toprule
fault\_name & trials & mean & ratio\_ci\_low & p \\
\midrule
{}[5\% loss] \ensuremath{\alpha} & 5 & 20,400 & 1.000 & -- \\
R\&D & 10 & 311 & \ensuremath{-}0.026 & \textless{}~0.001 \\
x & 1 & 999 & 0.500 & 0.250 \\
\bottomrule
\end{tabular}
`,
  );
});

test('a LaTeX table keeps levels exact, and gives p three decimals', () => {
  const rows = [
    { level: 0.0001, p: 9.43e-8, ratio_ci_low: 1 },
    { level: 0.0125, p: 2e-9, ratio_ci_low: 1 },
  ];
  assert.match(toLatex(rows), /0\.0001 & \\textless\{\}~0\.001 .*0\.0125 &/s);
});

test('a ratio of negative values is not clipped, and a baseline of 0 gets a note', () => {
  const rows = [
    ...trials('Ours', 'none', [9, 10, 11]),
    ...trials('Ours', 'slow', [-5, 1, 7]),
    ...trials('Raft', 'none', [0]),
    ...trials('Raft', 'slow', [1]),
  ];
  const {
    rows: [, slow = {}],
    notes,
  } = summarized(rows, BY_SYSTEM);
  assert.ok(Number(slow['ratio_ci_low']) < -1);
  assert.match(notes, /No ratio for 2 of 4 groups, whose baseline is not above 0/);
});

test('a bold cell is escaped, and keeps the decimals and the alignment of its column', () => {
  const rows = [
    { Ours: 2.5, Raft: '1 ± 5%' },
    { Ours: 1, Raft: '2 ± 5%' },
  ];
  const latex = toLatex(rows, { bold: (row, column) => (row['Ours'] === 1) === (column === 'Ours') });
  assert.match(latex, /\{@\{\}rr@\{\}\}.*2\.5 & \\textbf\{1.*5\\%\} .*\\textbf\{1\.0\} & 2/s);
});

test('a tiny number does not lengthen the integers of its column', () => {
  assert.match(toLatex([{ n: -1e-17 }, { n: 1234 }]), /1234\.000 /);
});

test('a table keeps short levels exact beside large ones, and prints no false zero', () => {
  const rows = [
    { level: 0.125, change: -0.00041234, p: 0, ratio_ci_low: 1 },
    { level: 1024, change: 12.345, p: 0.5, ratio_ci_low: 1 },
  ];
  assert.match(toLatex(rows), /0\.125 & \\textgreater\{\} \S+0\.001 & \\textless\{\}~0\.001/);
});

test('a LaTeX table has every value truly', () => {
  const cellsOf = (values: unknown[]) =>
    toLatex(values.map((p) => ({ p })))
      .split('\n')
      .slice(4, -3)
      .map((line) => line.slice(0, -3));
  assert.deepEqual(cellsOf([0, 0.0001, 0.0005]), ['0.0000', '0.0001', '0.0005']);
  assert.deepEqual(cellsOf([1.5, Infinity]), ['1.5', String.raw`\ensuremath{\infty}`]);
  assert.deepEqual(cellsOf([{ days: Infinity }]), [String.raw`\{ days: Infinity \}`]);
});

const RECOVERIES = [
  ...trials('A', 'crash', [1, 1.1, 1.2, Infinity, 1]),
  ...trials('B', 'crash', [0.5, 0.6, Infinity, Infinity, Infinity]),
];

test('a trial that never recovered ranks last in a median, and leaves no mean', () => {
  const options = { value: 'tput', by: 'system', baseline: { system: 'A' } };
  const medians = summarized(RECOVERIES, { ...options, center: 'median' }).rows;
  assert.deepEqual(
    medians.map(({ trials, median, ratio }) => [trials, median, ratio]),
    [
      [5, 1.1, 1],
      [5, Infinity, Infinity],
    ],
  );
  const { rows, notes } = summarized(RECOVERIES, options);
  assert.deepEqual(
    rows.flatMap(({ mean, ratio, p }) => [mean, ratio, p]),
    Array(6).fill(null),
  );
  assert.match(notes, /No mean where tput is infinite/);
});

test.for([
  ['mean', /Not drawn: 2 of 3/],
  ['median', /Not drawn: 1 of 3/],
] as const)('a %s of trials that never recovered gets no bar', async ([aggregate, note]) => {
  const { svg } = await plot([...RECOVERIES, ...trials('C', 'crash', [2, 3])], {
    mark: 'bar',
    y: 'system',
    x: { field: 'tput', aggregate },
    interval: true,
  });
  assert.match(svg, note);
});

test('a table of your own is paired by block, whatever its groups are called', () => {
  const ratioBy = (name: string) => {
    const rows = [1, 2, 3, 4].flatMap((block) => [
      { [name]: 'none', block, metric: 100 * block },
      { [name]: 'slow', block, metric: 90 * block },
    ]);
    return summarize(rows, { value: 'metric', by: name, baseline: { [name]: 'none' } }).ratio_ci_low
      .values[1];
  };
  for (const name of ['arm', 'fault_label']) assert.ok(Math.abs(Number(ratioBy(name)) - 0.9) < 1e-9, name);
});
