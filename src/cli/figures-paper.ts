// Draws the figures of a paper's file. Nothing is written until all of them are drawn.

import { existsSync } from 'node:fs';
import { join, parse } from 'node:path';
import { UserError, unknownName } from '../common/errors.js';
import { writeFileWhole } from '../common/files.js';
import { refuseOverwrite } from '../common/inputs.js';
import { openDataset } from '../compat/open.js';
import type { Dataset } from '../dataset/open.js';
import { contentChecksum } from '../dataset/source.js';
import { figures, figuresOf, shippedDataOf } from '../figures/index.js';
import { cacheKey, type FigureCache, openCache } from '../figures/output/cache.js';
import { refuseUnused } from '../figures/output/check-choices.js';
import { drawFigure } from '../figures/output/draw.js';
import { fileDifference } from '../figures/output/figures.js';
import { captionsTex, type FigureOutcome } from '../figures/output/pages.js';
import { added } from '../figures/parts/added.js';
import type { Offer } from '../figures/parts/choices.js';
import type { Figure } from '../figures/parts/figure.js';
import { checkStyle } from '../notebook/save.js';
import { readStyle } from '../notebook/style.js';
import { changesWarning } from '../sharing/verify/checksums.js';
import { type ChosenData, chooseData, type DataOptions } from './data-or-log.js';
import { captionsWarning, describeOutcome, describeUnchanged, refuseDifferences } from './figure-outcomes.js';
import { isFigureFile, locateErrors, type PaperOptions, readPaper } from './figures-paper-file.js';
import { readOwnFigures } from './own-figures.js';
import { print, printAside } from './terminal.js';

interface Drawn extends FigureOutcome {
  contents: Record<string, string | Uint8Array>;
  offers: Offer[];
}

export async function drawPaper(file: string, options: { out?: string; check?: true }): Promise<void> {
  const paper = await readPaper(file);
  const { out = paper.out, check } = options;
  using datasets = openedOnce();
  const cache = check ? undefined : openCache(out);
  const all: Drawn[] = [];
  for (const [name, own] of paper.figures)
    all.push(
      await locateErrors(file, name, () => drawEntry(name, own, paper.defaults, datasets.open, cache)),
    );
  await locateErrors(file, 'defaults', () =>
    refuseUnused(
      paper.defaults,
      all.flatMap(({ offers }) => offers),
    ),
  );

  const contents = all.flatMap((one) => Object.entries(one.contents));
  if (check) {
    refuseDifferences(contents.flatMap(([name, content]) => fileDifference(join(out, name), content) ?? []));
    return print('all figures match the dataset\n');
  }
  const entries = all.map(({ figure, captions, files }) => ({
    ...figure,
    short: captions?.short,
    long: captions?.long,
    files,
  }));
  contents.push(['captions.tex', captionsTex(entries, parse(file).name)]);
  refuseOverwrite(contents.map(([name]) => join(out, name)));
  const unchanged = all.flatMap(({ isUnchanged, files }) => (isUnchanged ? files : []));
  for (const [name, content] of contents)
    if (!unchanged.includes(name)) await writeFileWhole(join(out, name), content);
  await cache?.save();
  for (const one of all) print(describeOutcome(one));
  print(`${captionsWarning(all)}figures and captions.tex are in ${out}\n`);
  printAside(describeUnchanged(all));
}

async function drawEntry(
  name: string,
  own: PaperOptions,
  defaults: PaperOptions,
  open: (options: DataOptions) => Promise<Dataset>,
  cache: FigureCache | undefined,
): Promise<Drawn> {
  const labels = { ...defaults.labels, ...own.labels };
  const {
    figure: wanted = name,
    data,
    database,
    width,
    theme,
    font,
    fontSize,
    dpi,
    palette,
    ...options
  } = { ...defaults, ...own, labels };
  const style = { width, theme, font, fontSize, dpi, palette };
  checkStyle(style);
  const drawOptions = { ...options, ...(await readStyle(style)) };
  const dataset = await open({
    data: data ?? shippedDataOf(wanted),
    database,
  });
  const found = await (isFigureFile(wanted) ? figureInFile(wanted) : figureByName(wanted, dataset));
  if (own.run && !found.ofRun)
    throw new UserError(`${wanted} does not draw single runs: leave out the option run`);
  // without `ofRun`, the files have the user's name alone
  const figure = { ...found, name, ofRun: false };
  const isOwn = isFigureFile(wanted) || added.flat().includes(found);
  const key = isOwn
    ? undefined
    : cacheKey(['paper', wanted, database, await contentChecksum(dataset.folder)], drawOptions);
  const answer = figure.query(dataset, options);
  const drawing = cache?.get(name, key) ?? (await drawFigure(figure, answer, drawOptions));
  const { files: contents, ...notes } = drawing;
  if (notes.missing !== undefined) throw new UserError(notes.missing);
  cache?.set(name, key, drawing);
  const queried = await answer;
  const offers = figure.offer ? [figure.offer(queried)] : [];
  refuseUnused(own, offers);
  return { ...notes, figure, files: Object.keys(contents), contents, offers };
}

async function figureByName(name: string, dataset: Dataset): Promise<Figure> {
  const known = figures.some((one) => one.name === name) ? figures : await figuresOf(dataset);
  const found = known.find((one) => one.name === name);
  const names = known.map((one) => one.name);
  if (!found) throw unknownName('figure', name, names);
  return found;
}

async function figureInFile(path: string): Promise<Figure> {
  if (!existsSync(path))
    throw new UserError(`there is no file ${path}\nExpected: a path that begins at the paper's file`);
  const { userFigures } = await readOwnFigures([path]);
  const [figure, second] = userFigures;
  if (figure && !second) return figure;
  throw new UserError(
    `${path} has ${userFigures.length} figures\nExpected: one; give each a file of its own`,
  );
}

function openedOnce() {
  const sources: ChosenData[] = [];
  const opened = new Map<string, Dataset>();
  return {
    async open(options: DataOptions): Promise<Dataset> {
      const key = JSON.stringify(options);
      const known = opened.get(key);
      if (known) return known;
      const source = await chooseData(options);
      sources.push(source);
      const dataset = await openDataset(source.data, { threads: '1' }, source.database);
      opened.set(key, dataset);
      printAside((await changesWarning(source.data)) ?? '');
      return dataset;
    },
    [Symbol.dispose]() {
      for (const dataset of opened.values()) dataset.close();
      for (const source of sources) source[Symbol.dispose]();
    },
  };
}
