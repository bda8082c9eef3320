import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { openDataset } from '../../compat/open.js';
import { figuresFolder } from '../../dataset/places.js';
import { figures as all } from '../../figures/index.js';
import { FORMER_NAMES } from '../../figures/parts/former-figures.js';
import { renderSpec } from '../../figures/render/render.js';
import { widthInPx } from '../../figures/render/width.js';
import { DATASETS_WITH_FIGURES } from '../pages/committed-datasets.js';
import { openClientDataset, queryFigure, queryFigureInAny } from '../testing/open-client.js';
import { runCli } from '../testing/run-cli.js';
import { openSynthetic } from '../testing/synthetic-dataset.js';
import { assertFits, textLayoutOf, textProblems } from '../testing/text-boxes.js';
import { tickLabelsIn } from '../testing/tick-labels.js';

for (const name of DATASETS_WITH_FIGURES) {
  const data = `data/${name}`;
  const folder = figuresFolder(data);
  const specs = readdirSync(packagePath(folder))
    .filter((file) => file.endsWith('.vl.json') && !(file.replace('.vl.json', '') in FORMER_NAMES))
    .map((file) => join(folder, file));

  const options = name === 'reference' ? [] : ['--data', data];
  test(`the figures in ${folder} are those of the data (mend with: npm run figures -- ${options.join(' ')})`, async () => {
    const { exitCode, all } = await runCli(['figures', ...options, '--check']);
    assert.equal(exitCode, 0, all);
  });

  test(`in ${folder} an axis has at least three labelled ticks, and numbers read 10,000, not 10000 or 10k`, async () => {
    for (const spec of specs) {
      const { svg, texts } = await textLayoutOf(JSON.parse(readFileSync(packagePath(spec), 'utf8')));
      // an axis without any label shares those of the panel beside it
      assert.deepEqual([spec, ...tickLabelsIn(svg).filter(({ length }) => length > 0 && length < 3)], [spec]);
      const otherwise = texts.filter(({ text }) => /^(?!2022$)−?\d{4,}( |$)|^−?[\d.]+[kMG]$/.test(text));
      assert.deepEqual([spec, ...otherwise], [spec]);
    }
  });
}

// former names draw the others again
const figures = all.filter(({ drawnAs }) => !drawnAs);
const WIDE = ['full', 'slide'] as const;

test('no text of a wide figure is cut or lies on another', async (t) => {
  const [benchmark, client] = [await openSynthetic(t, { operations: 60_000 }), await openClientDataset(t)];
  for (const figure of figures) {
    const answer = await queryFigureInAny(figure, benchmark, client);
    for (const width of WIDE) await assertFits(figure, answer, width);
  }
});

// verdicts has so many kinds of faults at once that a column is too narrow, which is said where one asks for it
for (const [name, widths] of [
  ['reference', ['column', ...WIDE]],
  ['shipped/2022', ['column', ...WIDE]],
  ['shipped/study', ['column', ...WIDE]],
  ['verdicts', WIDE],
] as const) {
  const data = `data/${name}`;
  test(`no text of a figure of ${data} is cut or lies on another`, async (t) => {
    const dataset = await openDataset(packagePath(data));
    t.onTestFinished(() => dataset.close());
    let drawn = 0;
    for (const figure of figures) {
      const answer = await queryFigure(figure, dataset);
      if (answer === undefined) continue;
      drawn += 1;
      for (const width of widths) {
        const { spec } = await renderSpec(figure.spec(answer, widthInPx(width)), { width });
        assert.deepEqual(textProblems(await textLayoutOf(spec)), [], `${figure.name}, ${width}`);
      }
    }
    assert.ok(drawn > 5, `${drawn} figures`);
  });
}
