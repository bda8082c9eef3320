import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { figures } from '../../src/figures/index.js';
import { latexTabular } from '../../src/figures/output/latex-table.js';
import type { FigureOptions } from '../../src/figures/parts/figure.js';
import { setupParagraph } from '../../src/format/setup/paragraph.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { openTotals } from '../helpers/figures/five-plots.js';

async function numbersOf(
  context: TestContext,
  runs: string,
  options: FigureOptions = {},
  name = 'leader-throughput',
) {
  const data = await openTotals(context, runs);
  const figure = figures.find((candidate) => candidate.name === name);
  assert.ok(figure?.numbers);
  const numbers = figure.numbers(await figure.query(data, options));
  assert.ok(numbers);
  return { ...numbers, data };
}

const RUNS = `fault,target_role,workers,throughput
  none,,4,200
  none,,4,200
  flood,leader,4,99
  flood,leader,4,101
  storm,leader,4,20
  none,,8,300`;

test('a mean has its margin and ratio, but a single trial has no interval', async (context) => {
  const { values, table } = await numbersOf(context, RUNS);
  // the standard error is 1, and t is 12.7
  assert.deepEqual(
    ['', '/margin', '/ratio', '/ratio-ci', '/trials'].map(
      (suffix) => values[`leader/flood/throughput${suffix}`],
    ),
    ['100', '13', '50%', '44 to 56%', '2'],
  );
  assert.equal(values['leader/storm/throughput/ratio'], '10%');
  assert.equal(values['leader/storm/throughput/ratio-ci'], undefined);
  assert.match(latexTabular(table), /storm\\textsuperscript\{a\}.*\\textsuperscript\{a\}\\,1 trial/s);
});

test('options choose and rename the rows, but do not change a key', async (context) => {
  const { values, table } = await numbersOf(context, RUNS, {
    faults: ['flood'],
    labels: { flood: 'Deluge' },
  });
  assert.deepEqual(
    table.sections.flatMap(({ rows }) => rows.map(({ label, cells }) => [label, ...cells])),
    [
      ['No fault', '200 ± 0', '–'],
      ['Deluge', '100 ± 13', '50% (44 to 56)'],
    ],
  );
  assert.equal(values['leader/flood/throughput'], '100');
});

test('the setup describes only the runs of the figure', async (context) => {
  const { data, runIds } = await numbersOf(context, RUNS);
  assert.match(await setupParagraph(data, runIds), /with 4 workers/);
  assert.match(await setupParagraph(data), /with 4 or 8 workers/);
});

test('the keys of the baseline name the load', async (context) => {
  const { values } = await numbersOf(context, RUNS, {}, 'baseline');
  assert.equal(values['no-fault/8-workers/throughput'], '300');
});

test('systems, loads and similar names get keys of their own', async (context) => {
  const { values } = await numbersOf(
    context,
    `database,fault,target_role,workers,throughput
    a,none,,4,100
    a,none,,8,100
    a,flood,leader,4,10
    a,flood,leader,8,20
    b,none,,4,100
    b,C++,leader,4,30
    b,C#,leader,4,40`,
  );
  assert.equal(values['a/leader/flood/8-workers/throughput/ratio'], '20%');
  const ratios = Object.entries(values).flatMap(([key, text]) => (key.endsWith('/ratio') ? text : []));
  assert.deepEqual(ratios.sort(), ['10%', '20%', '30%', '40%']);
});

const keysOf = (values: Record<string, string>, prefix: string) =>
  Object.keys(values).flatMap((key) =>
    key.startsWith(prefix) && !/(trials\/|\/)(trials|margin|range|ratio-ci)$/.test(key)
      ? key.slice(prefix.length)
      : [],
  );

test.for([
  ['a fault', 'flood,leader,,', ['-in-some-trials', '-in-some-trials/ratio'], ['']],
  ['the baseline', 'none,,,', ['', '-in-some-trials/ratio'], ['-in-some-trials']],
] as const)(
  'if a run of %s failed, what leaves it out has another key',
  async ([, failedRun, ofFault, ofBaseline], context) => {
    const runs = `fault,target_role,throughput,mean_ms\nnone,,100,1\nflood,leader,98,2\n${failedRun.replace(/,,$/, ',n/a,n/a')}`;
    for (const [figure, measure] of [
      ['leader-throughput', 'throughput'],
      ['leader-latency', 'mean-latency'],
    ]) {
      const { values } = await numbersOf(context, runs, {}, figure);
      assert.deepEqual(keysOf(values, `leader/flood/${measure}`), ofFault);
      assert.deepEqual(keysOf(values, `no-fault/${measure}`), ofBaseline);
      assert.equal(values[`leader/flood/${measure}/trials`], '1');
    }
  },
);

test('a latency that a trial lacks has another key', async (context) => {
  const runs = 'fault,target_role,throughput,mean_ms\nnone,,100,1\nflood,leader,98,2\nflood,leader,60,';
  const { values } = await numbersOf(context, runs, {}, 'leader-latency');
  assert.deepEqual(keysOf(values, 'leader/flood/mean-latency'), ['-in-some-trials', '-in-some-trials/ratio']);
});

const crash = (database: string, trial: number, toS: number, run: MadeUpLoad['run'] = {}): MadeUpLoad => ({
  outage: { fromS: 5, toS },
  verify: {},
  run: { database, trial, scenario: 'crash', fault: 'crash', target_role: 'leader', ...run },
});

test('outages and losses that leave out a failed or unrecovered trial have other keys', async (context) => {
  const data = await openDatasetOfLoads(context, {
    whole: crash('dqlite', 1, 8),
    recovered: crash('etcd', 1, 8),
    unrecovered: crash('etcd', 2, 60),
    measured: crash('postgres', 1, 8),
    failed: crash('postgres', 2, 8, { status: 'failed', failure: 'no_leader' }),
  });
  for (const name of ['outage-anatomy', 'databases']) {
    const figure = figures.find((candidate) => candidate.name === name);
    const values = figure?.numbers?.(await figure.query(data, {}))?.values ?? {};
    const quoted = (system: string) =>
      keysOf(values, `${system}/leader/crash/`).filter((key) => /^(outage|lost)/.test(key));
    assert.deepEqual(quoted('dqlite'), ['outage', 'lost-writes']);
    assert.deepEqual(quoted('etcd'), ['outage-in-some-trials', 'lost-writes']);
    assert.deepEqual(quoted('postgres'), ['outage-in-some-trials', 'lost-writes-in-some-trials']);
    assert.equal(values['etcd/leader/crash/outage-in-some-trials'], '3.0');
  }
});
