import assert from 'node:assert/strict';
import { test } from 'vitest';
import { copyableCharactersOf } from '../../../test/helpers/figures/pdf-letters.js';
import { renderSpec } from './render.js';
import type { Spec } from './spec.js';
import { svgSize } from './svg.js';
import { parseWidth } from './width.js';

/** A bar for each category, and a legend with dashed lines. */
const bars = (categories: readonly string[]) =>
  ({
    data: { values: categories.map((category, i) => ({ category, value: i + 1 })) },
    mark: { type: 'line', point: true },
    encoding: {
      x: { field: 'value', type: 'quantitative', title: null },
      y: { field: 'category', type: 'nominal', title: null },
      strokeDash: { field: 'category', type: 'nominal', title: null },
    },
  }) as unknown as Spec;

const pdfOf = async (spec: Spec, title = 'bars') =>
  Buffer.from(await (await renderSpec(spec)).pdf(title)).toString('latin1');

test('earlier drawings do not change a PDF', async () => {
  const first = await pdfOf(bars(['e', 'a', 'o']));
  await pdfOf(bars(['é', 'ä', 'ö']), 'another');
  assert.equal(await pdfOf(bars(['e', 'a', 'o'])), first);
});

test('text beside dashed lines stays text in an embedded font', async () => {
  const pdf = await pdfOf(bars(['slow', 'fast', 'none']));
  assert.match(pdf, /\/FontFile2 /);
  assert.doesNotMatch(pdf, /\/CharProcs/);
});

test('text copied from a PDF has all its signs', async () => {
  const mark = { type: 'text', text: '−73 ±0 +0.1 2×4 10:30 (a)' } as const;
  const { pdf } = await renderSpec({ data: { values: [{}] }, mark } as Spec);
  assert.equal(copyableCharactersOf(await pdf('signs')), ' ()+.012347:a±×−');
});

test('text with an outline stays text, on a rectangle', async () => {
  const mark = { type: 'text', text: 'lost', stroke: '$paper', strokeWidth: 5 } as const;
  const pdf = await pdfOf({ data: { values: [{}] }, mark } as Spec);
  assert.doesNotMatch(pdf, /\/Type3/);
  assert.equal(pdf.match(/\/FontFile2 /g)?.length, 1);
});

test('a figure can have the \\columnwidth of LaTeX', async () => {
  const width = parseWidth('252pt')!;
  const { svg, pdf } = await renderSpec(bars(['slow', 'fast']), { width });
  assert.ok(Math.abs(svgSize(svg)[0] - (252 / 72.27) * 96) < 0.01, `${svgSize(svg)[0]} px`);
  // of 1/72 inch, 251.06 with the rest of one that a page does not have
  assert.match(Buffer.from(await pdf('')).toString('latin1'), /\/MediaBox \[0 0 251 /);
});

test('a PDF has its size in points, and a title', async () => {
  const { pdf } = await renderSpec(bars(['slow', 'fast']), { width: 'column' });
  const page = Buffer.from(await pdf('Slow and fast')).toString('latin1');
  assert.match(page, /\/MediaBox \[0 0 240 /);
  assert.match(page, /\/Title \(Slow and fast\)/);
});
