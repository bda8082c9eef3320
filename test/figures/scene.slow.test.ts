import assert from 'node:assert/strict';
import { test } from 'vitest';
import { figures } from '../../src/figures/index.js';
import { captionsOf } from '../../src/figures/parts/figure.js';
import { renderSpec } from '../../src/figures/render/render.js';
import { afterFile } from '../helpers/after-file.js';
import { openClientDataset, queryFigure, queryFigureInAny } from '../helpers/data/open-client.js';
import { openSynthetic } from '../helpers/data/synthetic-dataset.js';
import { assertFits, textLayoutOf, textProblems } from '../helpers/figures/text-boxes.js';

const benchmark = await openSynthetic(afterFile, { operations: 60_000 });
const client = await openClientDataset(afterFile);

for (const figure of figures)
  test(`${figure.name}: in a column, no text is cut or lies on another`, async () => {
    await assertFits(figure, await queryFigureInAny(figure, benchmark, client), 'column');
  });

test('a dataset with single trials, and none with one worker, has figures', async (context) => {
  const keep = ({ trial, workers }: { trial: number; workers: number }) =>
    trial === 1 && [2, 9, 16].includes(workers);
  const sparse = await openSynthetic(context, { operations: 20_000, keep });
  for (const figure of figures) {
    const answer = await queryFigure(figure, sparse);
    if (answer === undefined) continue;
    const { spec } = await renderSpec(figure.spec(answer));
    assert.deepEqual(textProblems(await textLayoutOf(spec)), [], figure.name);
    const { short, long } = captionsOf(figure, answer);
    assert.doesNotMatch(`${short} ${long}`, /NaN|undefined|null|Infinity/);
    assert.ok(short.split(/\s+/).length <= 60, short);
  }
});

test('finds a text that is cut or lies on another', () => {
  const box = (text: string, left: number, top: number) => ({
    text,
    left,
    right: left + 20,
    top,
    bottom: top + 10,
  });
  const texts = [box('a', 0, 0), box('b', 15, 5), box('c', 90, 50)];
  assert.deepEqual(textProblems({ width: 100, height: 100, texts }), ['"c" is cut', '"a" lies on "b"']);
});

test('a warning of Vega becomes a note on the figure', async () => {
  const spec = {
    data: { values: [{ a: 'x' }] },
    mark: 'point',
    encoding: { size: { field: 'a', type: 'nominal' } },
  } as const;
  assert.match((await renderSpec(spec)).note!, /^Vega warns: Channel size/);
});

test('an unknown colour is refused', async () => {
  const spec = { data: { values: [{}] }, mark: { type: 'point', color: '$nosuch' } } as const;
  await assert.rejects(renderSpec(spec), /unknown colour in a spec: \$nosuch/);
});
