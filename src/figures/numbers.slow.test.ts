import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { setupParagraph } from '../format/setup/paragraph.js';
import { openTotals } from '../tools/testing/five-plots.js';
import { figures } from './index.js';
import { latexTabular } from './output/latex-table.js';
import type { FigureOptions } from './parts/figure.js';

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
  assert.match(await setupParagraph(data, runIds), /, 4 workers/);
  assert.match(await setupParagraph(data), /, 4 or 8 workers/);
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
