import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { barsIn, curvesIn } from '../../../test/helpers/figures/drawn-marks.js';
import { writeTestNotebook } from '../../../test/helpers/jupyter/write-notebook.js';
import { packagePath } from '../../common/paths.js';
import { openDataset } from '../../index.js';
import { VEGA_TYPE } from '../../notebook/interactive/output.js';
import { readNotebook } from '../../notebook/runner/ipynb.js';
import { runNotebook } from '../../notebook/runner/run.js';

// The pictures of docs/notebooks.md are what its cells draw. To write them anew: npx vitest run notebook-plots -u

test.for([
  { guide: 'notebooks.md', saved: ['tail.pdf', 'leader.svg', 'writes.csv'] },
  { guide: 'reference/plot.md', saved: [] },
])(
  'the cells of $guide run in a notebook, and each draws the picture below it',
  async ({ guide, saved }, context) => {
    const page = readFileSync(packagePath('docs', guide), 'utf8');
    const cells = [...page.matchAll(/```ts\n([\s\S]*?)```\n\n(?:!\[.*\]\((?:\.\.\/)?plots\/(.*)\))?/g)];
    const folder = await runCells(
      temporaryFolder(context),
      cells.map(([, source = '', picture]) => saving(source, picture)),
    );
    for (const picture of cells.flatMap(([, , name]) => name ?? []))
      await expect(readFileSync(join(folder, picture), 'utf8')).toMatchFileSnapshot(
        packagePath('docs/plots', picture),
      );
    for (const file of saved) assert.ok(existsSync(join(folder, file)), file);
  },
);

test('the study has the values that the guide gives as examples', async (context) => {
  const page = readFileSync(packagePath('docs/notebooks.md'), 'utf8');
  const data = await openDataset(packagePath('data/shipped/study'));
  context.onTestFinished(() => data.close());
  for (const column of ['setting', 'baseline', 'kind', 'fault', 'target_role']) {
    const row = page.split('\n').find((line) => line.startsWith(`| \`${column}\` |`))!;
    const examples = [...row.split('|')[3]!.matchAll(/`(.*?)`/g)].map(([, value]) => value);
    const rows = await data.query<{ value: string }>(`select distinct ${column} as value from performance`);
    assert.notDeepEqual(examples, []);
    expect(rows.map(({ value }) => value)).toEqual(expect.arrayContaining(examples));
  }
});

test('the five plots of the first notebook have the values, names and order of the five figures', async (context) => {
  const outputs = readNotebook(packagePath('notebooks/00-first-steps.ipynb')).cells.flatMap(
    (cell) => cell.outputs ?? [],
  );
  // notebooks.committed.test.ts checks that these are what the cells draw
  const [baseline, ...bars] = outputs.flatMap((output) => ('data' in output && output.data[VEGA_TYPE]) || []);
  const data = await openDataset(packagePath('data/shipped/study'));
  context.onTestFinished(() => data.close());

  const curves = await data.figure('baseline');
  assert.ok('spec' in curves);
  const ofCurves = curvesIn(curves.spec).flatMap(({ points }) =>
    points.flatMap((point) =>
      ['x', 'y'].map((axis) =>
        digits([axis, `${axis}_low`, `${axis}_high`].map((key) => Object(point)[key])),
      ),
    ),
  );
  assert.ok(ofCurves.length >= 2 * 16);
  expect(rowsWithIntervals(baseline).map(({ numbers }) => digits(numbers))).toEqual(
    expect.arrayContaining(ofCurves),
  );

  const names = ['leader-throughput', 'leader-latency', 'follower-throughput', 'follower-latency'];
  assert.equal(bars.length, names.length);
  for (const [index, name] of names.entries()) {
    const figure = await data.figure(name, { shares: true });
    assert.ok('spec' in figure);
    const ofFigure = barsIn(figure.spec).flatMap(({ rows }) => rows.filter(({ low }) => low != null));
    const ofPlot = rowsWithIntervals(bars[index]).toSorted((a, b) => a.kind.localeCompare(b.kind));
    assert.ok(ofFigure.length >= 10, name);
    const scale = name.endsWith('throughput') ? 100 : 1;
    assert.deepEqual(
      ofPlot.map(({ label, numbers }) => [label, digits(numbers.map((ratio) => ratio * scale))]),
      ofFigure.map(({ label, value = 0, low = 0, high = 0 }) => [label, digits([value, low, high])]),
    );
  }
});

/** Makes a cell save the drawing with which it ends. */
function saving(source: string, file?: string): string {
  if (!file) return source;
  return source.replace(
    /^(plot|panels|vegaLite)\(.*/ms,
    `const drawing = await $&;\nawait drawing.save('${file}', { width: 'full' });`,
  );
}

/** Returns the folder of the notebook. */
async function runCells(folder: string, cells: readonly string[]): Promise<string> {
  const anywhere = cells.map((cell) =>
    cell.replace(/'(data\/[^']*)'/g, (_, path) => JSON.stringify(packagePath(path))),
  );
  const path = await writeTestNotebook(folder, anywhere);
  const { problem } = await runNotebook(path, {});
  assert.equal(problem, undefined);
  return dirname(path);
}

const digits = (numbers: number[]) => numbers.map((value) => value.toPrecision(6)).join(' ');

/** Returns each value of a Vega spec that has an interval. */
function rowsWithIntervals(spec: unknown): { label: string; kind: string; numbers: number[] }[] {
  const rows = JSON.parse(Object(spec).data[0].values);
  return rows.flatMap((row: Record<string, number>) =>
    Object.keys(row)
      .filter((name) => row[`${name} (low)`] != null)
      .map((name) => ({ ...row, numbers: [row[name], row[`${name} (low)`], row[`${name} (high)`]] })),
  );
}
