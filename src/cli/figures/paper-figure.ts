// Prepares an entry of `figures` in a paper's file: a built-in figure, an own plot, a saved plot, or a figure in the user's code.

import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import type { Dataset } from '../../dataset/open.js';
import { figures, figuresOf, shippedDataOf } from '../../figures/index.js';
import { cacheKey } from '../../figures/output/cache.js';
import { refuseUnused } from '../../figures/output/check-choices.js';
import type { DrawOptions } from '../../figures/output/draw.js';
import { requireFontSize, savedPlot } from '../../figures/output/saved-plot.js';
import { added } from '../../figures/parts/added.js';
import { choicesIn, type Offer, textChoicesIn } from '../../figures/parts/choices.js';
import type { Figure } from '../../figures/parts/figure.js';
import { STYLE_OPTIONS } from '../../figures/parts/options.js';
import { commonOffer } from '../../figures/parts/text/remaining-labels.js';
import { readStyle } from '../../notebook/display/style.js';
import { databasesOf } from '../../results/core/one-database.js';
import { readOwnFigures } from './own-figures.js';
import { chooseRuns, ownRows, type PaperContext } from './paper-data.js';
import { isFigureFile, isSavedPlot, type PaperOptions } from './paper-file.js';

export interface PaperFigure {
  figure: Figure;
  /** A saved plot has none. */
  dataset?: Dataset;
  options: DrawOptions;
  key: string | undefined;
  offers: Offer[];
}

/** @param given the entry's `own` options, with the defaults */
export async function prepareFigure(
  context: PaperContext,
  name: string,
  own: PaperOptions,
  given: PaperOptions,
): Promise<PaperFigure> {
  const { figure: wanted = name, plot } = given;
  if (plot) return prepareOwnPlot(context, name, { ...own, plot }, given);
  if (isSavedPlot(wanted)) return prepareSavedPlot(name, wanted, own, given);
  const source = await chooseRuns(context, given, shippedDataOf(wanted));
  const dataset = await context.pool.open(source.data, source.database);
  const found = await (isFigureFile(wanted) ? figureInFile(wanted) : figureByName(wanted, dataset));
  if (own.run && !found.ofRun)
    throw new UserError(`${wanted} does not draw single runs: leave out the option run`);
  const isOwn = isFigureFile(wanted) || added.flat().includes(found);
  const options = { ...choicesIn(given), run: given.run, ...(await readStyle(given)) };
  const answer = await found.query(dataset, given).catch((cause: Error) => {
    throw new UserError(cause.message, { cause });
  });
  const offers = [commonOffer(await databasesOf(dataset)), ...(found.offer ? [found.offer(answer)] : [])];
  refuseUnused(own, offers);
  const key = isOwn
    ? undefined
    : cacheKey(['paper', wanted, given.database, await context.pool.checksum(source.data)], options);
  // without `ofRun`, the files have the user's name alone
  const figure = { ...found, name, ofRun: false, query: async () => answer };
  return { figure, dataset, options, key, offers };
}

async function prepareOwnPlot(
  context: PaperContext,
  name: string,
  own: PaperOptions & Required<Pick<PaperOptions, 'plot'>>,
  given: PaperOptions,
): Promise<PaperFigure> {
  if (own.run) throw new UserError('an own plot chooses its runs in sql: leave out the option run');
  const { ownPlot } = await import('./own-plot.js');
  const rows = await ownRows(context, given);
  refuseUnused(own, rows.offers);
  const figure = await ownPlot(name, own.plot, rows, given);
  const style = await readStyle({ ...given, width: own.width ?? given.width ?? own.plot.width });
  return {
    figure,
    dataset: rows.dataset,
    options: { ...textChoicesIn(given), ...style },
    key: undefined,
    offers: rows.offers,
  };
}

/** A saved plot takes only the style of the paper. Its data and texts were chosen where it was made. */
async function prepareSavedPlot(
  name: string,
  file: string,
  own: PaperOptions,
  given: PaperOptions,
): Promise<PaperFigure> {
  requireFile(file);
  const unused = Object.keys(own).find(
    (option) => !['figure', 'caption', ...Object.keys(STYLE_OPTIONS)].includes(option),
  );
  if (unused)
    throw new UserError(
      `the option ${unused} cannot change a saved plot: change it where it is made, and save it again`,
    );
  if (!own.caption?.trim())
    throw new UserError(
      `a saved plot needs a caption\nExpected: { figure: ${basename(file)}, caption: "What it shows." }`,
    );
  const figure = savedPlot(name, file, own.caption.trim());
  const options = await readStyle(given);
  await requireFontSize(figure.spec({}), options);
  return { figure, options, key: undefined, offers: [] };
}

function requireFile(path: string): void {
  if (!existsSync(path))
    throw new UserError(`there is no file ${path}\nExpected: a path that begins at the paper's file`);
}

async function figureByName(name: string, dataset: Dataset): Promise<Figure> {
  const known = figures.some((one) => one.name === name) ? figures : await figuresOf(dataset);
  const found = known.find((one) => one.name === name);
  const names = known.map((one) => one.name);
  if (!found) throw unknownName('figure', name, names);
  return found;
}

async function figureInFile(path: string): Promise<Figure> {
  requireFile(path);
  const { userFigures } = await readOwnFigures([path]);
  const [figure, second] = userFigures;
  if (figure && !second) return figure;
  throw new UserError(
    `${path} has ${userFigures.length} figures\nExpected: one; give each a file of its own`,
  );
}
