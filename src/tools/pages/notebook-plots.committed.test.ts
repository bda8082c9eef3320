import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { openDataset } from '../../index.js';
import { readNotebook, sourceOf } from '../../notebook/runner/ipynb.js';
import { runNotebook } from '../../notebook/runner/run.js';
import { barsIn, curvesIn } from '../testing/drawn-marks.js';
import { temporaryFolder } from '../testing/made-up-runs.js';
import { writeTestNotebook } from '../testing/write-notebook.js';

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

test.for([
  { notebook: '02-baseline', figures: ['baseline'], means: 2 * 16 },
  { notebook: '03-leader', figures: ['leader-throughput', 'leader-latency'], means: 9 },
  { notebook: '04-follower', figures: ['follower-throughput', 'follower-latency'], means: 6 },
])('the cells of $notebook have the means of $figures', async ({ notebook, figures, means }, context) => {
  const code = readNotebook(packagePath('notebooks', `${notebook}.ipynb`)).cells.filter(
    (cell) => cell.cell_type === 'code',
  );
  // the first cell asks for the rows, and the next ones draw the figures
  const [query = '', ...plots] = code.map(sourceOf);
  const folder = await runCells(temporaryFolder(context), [
    query,
    ...figures.map((name, i) => saving(plots[i] ?? '', `${name}.vl.json`)),
  ]);
  const data = await openDataset(packagePath('data/shipped/study'));
  context.onTestFinished(() => data.close());
  for (const name of figures) {
    const ofCell = estimatesIn(readFileSync(join(folder, `${name}.vl.json`), 'utf8'));
    const figure = await data.figure(name, { kind: 'read' });
    assert.ok('spec' in figure);
    const ofFigure = [
      ...barsIn(figure.spec).flatMap(({ rows }) =>
        rows.flatMap(({ value, low = 0, high = 0 }) =>
          value === undefined ? [] : digits([value, low, high]),
        ),
      ),
      ...curvesIn(figure.spec).flatMap(({ points }) =>
        points.flatMap((point) =>
          ['x', 'y'].map((axis) =>
            digits([axis, `${axis}_low`, `${axis}_high`].map((key) => Object(point)[key])),
          ),
        ),
      ),
    ];
    assert.equal(ofFigure.length, means);
    expect(ofCell).toEqual(expect.arrayContaining(ofFigure));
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

/** Returns each mean of a spec with its interval. */
function estimatesIn(spec: string): string[] {
  const found = new Set<string>();
  JSON.parse(spec, (_, row) => {
    for (const low of Object.keys(Object(row)).filter((name) => /^low$| \(low\)$/.test(name))) {
      const mean = low === 'low' ? 'value' : low.replace(' (low)', '');
      const numbers = [row[mean], row[low], row[low.replace('low', 'high')]];
      if (numbers.every(Number.isFinite)) found.add(digits(numbers));
    }
    return row;
  });
  return [...found];
}
