import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { installLocalKernel } from '../../src/notebook/kernel/kernel-spec.js';
import { EXAMPLE } from '../helpers/data/example.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { printedText, runCellsInJupyter } from '../helpers/jupyter/jupyter-client.js';
import { pythonWithPandas } from '../helpers/python.js';

const CELLS = `
import { openDataset, plot, summarize } from 'dqlite-reliability';
const data = await openDataset();
const waits = await data.frame(\`
  select run_id, fault, longest_wait_s from recovery join runs using (run_id)
  where status = 'complete' and longest_wait_s is not null\`);

const means = waits.groupby(['fault']).col(['longest_wait_s']).mean();
means

plot(waits, { mark: 'bar', x: { field: 'longest_wait_s', bin: true }, y: { aggregate: 'count' } })

plot(waits, { mark: 'boxplot', x: 'longest_wait_s', y: 'fault' })

const seconds = await data.sql("select * from seconds where run_id like 'crash-leader-%-t1'");
plot(seconds, { mark: 'line', x: 'second', y: 'ok', color: 'kind' })

const reads = await data.sql(\`with slowed as (from performance where kind = 'read' and fault = 'cpu-contention' and severity = 3)
  from slowed union all from performance where kind = 'read' and setting in (select baseline from slowed)\`);
const ratio = summarize(reads, { value: 'throughput_per_s', by: 'fault', baseline: { fault: 'none' } });
ratio

waits.toCSV({ filePath: 'waits.csv' });`;

/** The same in pandas with altair. Lines that draw or read Parquet are counted, but not run, because Debian has no packages for them. */
const PANDAS = `
import altair as alt
import pandas as pd
from scipy import stats
runs = pd.read_csv(folder + '/runs.csv').query('status == "complete"')
waits = pd.read_csv(folder + '/results/recovery.csv').merge(runs, on='run_id')
waits = waits[waits.longest_wait_s.notna()]
means = waits.groupby('fault').longest_wait_s.mean()
alt.Chart(waits).mark_bar().encode(alt.X('longest_wait_s', bin=True), y='count()')
alt.Chart(waits).mark_boxplot().encode(x='longest_wait_s', y='fault')
seconds = pd.read_parquet(folder + '/results/seconds.parquet')
one = seconds[seconds.run_id.str.contains('crash-leader-.*-t1')]
alt.Chart(one).mark_line().encode(x='second', y='ok', color='kind')
reads = pd.read_csv(folder + '/performance.csv').query('kind == "read"')
slowed = reads[(reads.fault == 'cpu-contention') & (reads.severity == 3)].set_index('block')
alike = reads[reads.setting == slowed.baseline.iloc[0]].set_index('block')
ratio = slowed.throughput_per_s.mean() / alike.throughput_per_s.mean()
error = (slowed.throughput_per_s - ratio * alike.throughput_per_s).sem() / alike.throughput_per_s.mean()
low, high = stats.t.interval(0.95, len(slowed) - 1, ratio, error)
waits[['run_id', 'fault', 'longest_wait_s']].to_csv('waits.csv', index=False)`;

test('a first analysis in an empty folder takes no more lines than in pandas, and gives the same numbers', async (context) => {
  assert.ok(linesOf(CELLS).length <= linesOf(PANDAS).length);
  const cwd = temporaryFolder(context);
  const env = { ...(await installLocalKernel()), DATASET: EXAMPLE };
  const cells = [
    ...CELLS.split('\n\n'),
    'JSON.stringify([ratio.ratio, ratio.ratio_ci_low, ratio.ratio_ci_high].map(({ values }) => values[0]))',
  ];
  const answers = await runCellsInJupyter(cells, cwd, cwd, env);
  assert.deepEqual(
    answers.map(({ status }) => status),
    cells.map(() => 'ok'),
    JSON.stringify(answers),
  );
  const shown = answers.flatMap(({ outputs }) => outputs);
  assert.equal(shown.filter((one) => 'data' in one && 'image/png' in one.data).length, 3);

  const { stdout } = await execa(await pythonWithPandas(), ['-'], {
    cwd,
    input: [
      `folder = ${JSON.stringify(EXAMPLE)}`,
      ...linesOf(PANDAS).filter((line) => !/altair|alt\.|parquet|^one |to_csv/.test(line)),
      "exported = pd.read_csv('waits.csv').groupby('fault').longest_wait_s.mean()",
      'print([float(ratio), float(low), float(high)], exported.equals(means))',
    ].join('\n'),
  });
  const [, numbers, isEqual] = /(.*) (\w+)$/.exec(stdout)!;
  assert.equal(isEqual, 'True');
  const [theirs, ours] = [numbers!, printedText(answers.at(-1)!)].map((text) => JSON.parse(text) as number[]);
  assert.ok(Math.abs(ours![0]! - theirs![0]!) < 1e-12, stdout);
  for (const end of [1, 2]) assert.ok(Math.abs(ours![end]! - theirs![end]!) < 1e-6, stdout);
});

function linesOf(code: string): string[] {
  return code.split('\n').filter((line) => line.trim() !== '');
}
