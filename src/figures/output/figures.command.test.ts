import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openSynthetic } from '../../../test/helpers/data/synthetic-dataset.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { figures } from '../index.js';
import { type Figure, figure, MissingData } from '../parts/figure.js';
import { INTER, readFonts } from '../render/fonts.js';
import { readPalette } from '../render/palette.js';
import { svgSize } from '../render/svg.js';
import { parseWidth } from '../render/width.js';
import { checkFigures } from './check.js';
import { chooseFigures, type FigureJob, renderFigures } from './figures.js';

const data = await openSynthetic(afterFile, { operations: 30_000 });
let out: string;

beforeEach(async () => {
  if (out) await rm(out, { recursive: true, force: true });
  out = await mkdtemp(join(tmpdir(), 'rendered-'));
});

afterAll(() => rm(out, { recursive: true, force: true }));

const some = chooseFigures(figures, ['baseline', 'evidence', 'published']);
const job = (changes: Partial<FigureJob> = {}): FigureJob => ({
  chosen: some,
  hasAllFigures: true,
  out,
  dataset: 'mine',
  open: async () => data,
  ...changes,
});

test('a figure is written as SVG, PDF, PNG and spec, with an index and captions', async () => {
  await renderFigures(job());
  assert.deepEqual((await readdir(out)).sort(), [
    '.figure-cache.json',
    ...['csv', 'pdf', 'png', 'svg', 'vl.json'].map((ending) => `baseline.${ending}`),
    'captions.json',
    'captions.tex',
    ...['pdf', 'png', 'svg', 'vl.json'].map((ending) => `evidence.${ending}`),
    'index.html',
    ...['csv', 'pdf', 'png', 'svg', 'tex', 'vl.json'].map((ending) => `published.${ending}`),
  ]);
  const pdf = await readFile(join(out, 'baseline.pdf'), 'latin1');
  assert.match(pdf, /\/BaseFont \/[A-Z]{6}\+Inter/);
  assert.match(pdf, /\/FontFile2 /);
  assert.match(pdf, /\/ToUnicode /);
  assert.doesNotMatch(pdf, /Helvetica/);
  const png = await readFile(join(out, 'baseline.png'));
  assert.ok(Math.abs(png.readUInt32BE(16) - (320 / 96) * 300) <= 25, `${png.readUInt32BE(16)} dots wide`);
  const spec = JSON.parse(await readFile(join(out, 'baseline.vl.json'), 'utf8'));
  assert.ok(JSON.stringify(spec).includes('"value":'));
  const captions = await readFile(join(out, 'captions.tex'), 'utf8');
  assert.match(
    captions,
    /\\dqfigadd\{mine\}\{baseline\}%\n.*%\n\{Mean latency against throughput without a fault/,
  );
  assert.match(await readFile(join(out, 'index.html'), 'utf8'), /<img src="evidence\.svg"/);
});

test('the user can choose font, colours and width', async () => {
  const heavy = INTER.regular.replace('400Regular/Inter_400Regular', '900Black/Inter_900Black');
  const colours = join(out, 'colours.json');
  await writeFile(colours, '{"ink": "#123456"}');
  const own = join(out, 'own');
  const width = parseWidth('120mm')!;
  const [fonts, palette] = [await readFonts([heavy]), readPalette(colours)];
  await renderFigures(job({ out: own, chosen: [some[0]!], fonts, palette, width }));
  assert.match(await readFile(join(own, 'baseline.pdf'), 'latin1'), /\/BaseFont \/[A-Z]{6}\+Inter-Black/);
  const svg = await readFile(join(own, 'baseline.svg'), 'utf8');
  assert.match(svg, /#123456/);
  assert.match(svg, /font-family="'?Inter Black'?, /);
  assert.ok(Math.abs(svgSize(svg)[0] - (120 / 25.4) * 96) < 3, `${svgSize(svg)[0]} px`);
  await assert.rejects(
    renderFigures(job({ out: own, width: 70 })),
    /no figure could be rendered.*\n.*baseline: it needs more width/,
  );
});

test('the error for a wrong font or palette says what was expected', async () => {
  const bad = join(out, 'bad.json');
  const of = async (text: string) => {
    await writeFile(bad, text);
    return readPalette(bad);
  };
  await assert.rejects(of('{"mesured": "#123456"}'), /unknown colour: mesured \(did you mean measured\?\)/);
  await assert.rejects(
    of('{"measured": "blue"}'),
    /measured: expected a colour such as #7fb3d9, received "blue"/,
  );
  await assert.rejects(of('[1]'), /expected an object of names and colours/);
  await assert.rejects(of('{'), /not JSON/);
  await assert.rejects(readFonts([bad]), /bad.json cannot be read as a font/);
  assert.deepEqual(['84', '49in', ' 3.5 IN'].map(parseWidth), [undefined, undefined, 336]);
});

test('a check names each figure that differs, is missing or has no data', async () => {
  await renderFigures(job());
  const spec = join(out, 'baseline.vl.json');
  const text = await readFile(spec, 'utf8');
  const changed = (by: number) =>
    writeFile(
      spec,
      text.replace(/"x": ([\d.]+)/, (_, value) => `"x": ${value * by}`),
    );
  await changed(1 + 1e-9);
  assert.deepEqual(await checkFigures(job()), []);

  await changed(1.01);
  await rm(join(out, 'evidence.vl.json'));
  const [differs, ...others] = await checkFigures(job());
  assert.match(differs!, /baseline\.vl\.json: .*\.x is [\d.]+, but the dataset gives [\d.]+$/);
  assert.deepEqual(others, [`${join(out, 'evidence.vl.json')}: is missing`]);

  const lacks = { ...some[0]!, query: async () => [] };
  const [none] = await checkFigures(job({ chosen: [lacks, some[1]!] }));
  assertTells(none!, 'baseline.vl.json', 'exists', 'cannot be drawn');
});

test('if only some figures are drawn, the pages keep their entries of the others', async () => {
  const entries = async () => {
    const captions = await readFile(join(out, 'captions.tex'), 'utf8');
    const index = await readFile(join(out, 'index.html'), 'utf8');
    return [
      [...captions.matchAll(/dqfigadd\{mine\}\{([\w-]+)\}/g)],
      [...index.matchAll(/<section id="([\w-]+)"/g)],
    ].map((found) => found.map((match) => match[1]));
  };
  const alone = (name: string) => job({ chosen: chooseFigures(figures, [name]), hasAllFigures: false });
  await renderFigures(alone('evidence'));
  assert.deepEqual(await entries(), [['evidence'], ['evidence']]);
  await renderFigures(alone('published'));
  assert.deepEqual(await entries(), [
    ['published', 'evidence'],
    ['published', 'evidence'],
  ]);
  await rm(join(out, 'evidence.svg'));
  await renderFigures(alone('published'));
  assert.deepEqual(await entries(), [['published'], ['published']]);
});

test('a figure that throws keeps its files', async () => {
  const own = join(out, 'thrown');
  const [baseline, evidence] = chooseFigures(figures, ['baseline', 'evidence']);
  assert.ok(baseline && evidence);
  await renderFigures(job({ out: own, chosen: [baseline, evidence] }));
  const picture = await readFile(join(own, 'evidence.pdf'));
  const broken = { ...evidence, spec: () => assert.fail('no such axis') };
  const outcomes = await renderFigures(job({ out: own, chosen: [baseline, broken] }));
  assert.ok(outcomes.some(({ threw }) => threw));
  assert.deepEqual(await readFile(join(own, 'evidence.pdf')), picture);
});

test('the user’s own figure stays on the pages when all others are drawn again', async () => {
  const mine: Figure = { ...some[0]!, name: 'mine', order: 900 };
  await renderFigures(job({ chosen: [mine], hasAllFigures: false }));
  await renderFigures(job());
  assert.match(await readFile(join(out, 'captions.tex'), 'utf8'), /dqfigadd\{mine\}\{mine\}/);
});

const without: Figure = {
  ...figures[0]!,
  name: 'without',
  query: async () => {
    throw new MissingData('no such runs');
  },
};

test('a figure without data is left out with the reason', async () => {
  const [, left] = await renderFigures(job({ chosen: [some[1]!, without] }));
  assert.deepEqual([left!.missing, left!.files], ['no such runs', []]);
});

test('it is an error if no figure has data', async () => {
  await assert.rejects(renderFigures(job({ chosen: [without] })), /no figure.*without: no such runs/s);
});

test('a figure whose query gives no rows is left out', async () => {
  const empty = figure({ ...some[1]!, name: 'empty', query: async () => [] });
  const [, left] = await renderFigures(job({ chosen: [some[1]!, empty] }));
  assert.equal(left!.missing, 'no rows for the query of the figure');
});

test('a note warns if there are more values than colours', async () => {
  const values = Array.from({ length: 13 }, (_, i) => ({ i, fault: `fault ${i}` }));
  const encoding = { x: { field: 'i' }, color: { field: 'fault' } };
  const spec = () => ({ data: { values }, mark: 'point', encoding }) as never;
  const [drawn] = await renderFigures(job({ chosen: [{ ...some[1]!, name: 'many', spec }] }));
  assert.match(drawn!.note!, /^13 values have only 6 different colours/);
});

test('if one figure fails, the others are drawn', async () => {
  const spec = () => ({ mark: 'nosuch' }) as never;
  const broken = { ...some[1]!, name: 'broken', spec };
  const [left, drawn] = await renderFigures(job({ chosen: [broken, some[1]!] }));
  assert.match(left!.missing!, /^could not be drawn: /);
  assert.ok(drawn!.files.length > 0);
});

test('the figure of a chosen run has the run in its file name', async () => {
  const chosen = chooseFigures(figures, ['every-request']);
  await renderFigures(job({ chosen, hasAllFigures: false, run: 'crash-leader-bookworm-w9-t3' }));
  assert.ok((await readdir(out)).includes('every-request-crash-leader-bookworm-w9-t3.svg'));
});

test('the error for an unknown figure suggests a name', () => {
  assert.throws(
    () => chooseFigures(figures, ['evidences']),
    /unknown figure: evidences \(did you mean evidence\?\)/,
  );
});
