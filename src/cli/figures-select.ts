// Selects the figures to draw, among the built-in ones and those in the user's files.

import { existsSync } from 'node:fs';
import { UserError } from '../common/errors.js';
import { figures, figuresOf } from '../figures/index.js';
import { cacheKey, lacksFurtherFigures, rememberNoFurtherFigures } from '../figures/output/cache.js';
import { chooseFigures } from '../figures/output/figures.js';
import { compileErrors } from '../figures/parts/added.js';
import type { Figure } from '../figures/parts/figure.js';
import type { ChosenData } from './data-or-log.js';
import type { DataPool } from './figure-data.js';
import type { FiguresOptions } from './figures-options.js';
import { readOwnFigures } from './own-figures.js';

export interface FigureSelection {
  chosen: readonly Figure[];
  userFigures: readonly Figure[];
  /** The errors in those of the user's figure files that could not be loaded. */
  loadErrors: readonly string[];
}

/** @param findInDataset may open the dataset, so it is only called if the fixed list is not enough */
export async function selectFigures(
  files: readonly string[],
  options: FiguresOptions,
  findInDataset: FigureFinder['find'],
): Promise<FigureSelection> {
  const { only = [], run } = options;
  const { userFigures, errors } = await readOwnFigures(files);
  const loadErrors = [...compileErrors, ...errors];

  const builtIn = dependsOnDataset(options, userFigures) ? await findInDataset() : figures;
  // A user's figure replaces the built-in figure of the same name.
  const notReplaced = builtIn.filter(({ name }) => !hasFigure(userFigures, name));
  const available = [...notReplaced, ...userFigures];
  if (loadErrors.length > 0) requireLoaded(only, available, loadErrors);

  const drawsOnlyUserFigures = userFigures.length > 0 && only.length === 0;
  const chosen = chooseFigures(drawsOnlyUserFigures ? userFigures : available, only, run);
  if (run) requireSingleRunFigure(chosen, available);
  return { chosen, userFigures, loadErrors };
}

/** Whether the selection may include figures that are named after the faults in a dataset. */
function dependsOnDataset({ only = [], run }: FiguresOptions, userFigures: readonly Figure[]): boolean {
  if (only.length === 0) return !run && userFigures.length === 0;
  return only.some((name) => !hasFigure(figures, name) && !hasFigure(userFigures, name));
}

function requireLoaded(
  names: readonly string[],
  available: readonly Figure[],
  loadErrors: readonly string[],
): void {
  const unknown = names.find((name) => !hasFigure(available, name));
  if (!unknown) return;
  throw new UserError(
    `unknown figure: ${unknown}\nThe figure may be in a file with an error:\n${loadErrors.join('\n')}`,
  );
}

function requireSingleRunFigure(chosen: readonly Figure[], available: readonly Figure[]): void {
  if (chosen.some((figure) => figure.ofRun)) return;
  const singleRunFigures = available.filter((figure) => figure.ofRun).map((figure) => figure.name);
  throw new UserError(
    `--run applies only to figures of individual runs. Name one of them with --only: ${singleRunFigures.join(', ')}`,
  );
}

function hasFigure(candidates: readonly Figure[], name: string): boolean {
  return candidates.some((figure) => figure.name === name);
}

export interface FigureFinder {
  /** Returns the fixed list of built-in figures, and further ones that are named after a dataset's faults. */
  find(): Promise<readonly Figure[]>;
  /** Call this after drawing. If there were no further figures, the next command skips the slow search. */
  remember(chosen: readonly Figure[]): Promise<void>;
}

interface FigureSearch extends Pick<ChosenData, 'data' | 'database'> {
  /** The output folder, which holds the cache. */
  out: string;
}

export async function figureFinder(
  datasets: DataPool,
  { data, database, out }: FigureSearch,
  useCache: boolean,
): Promise<FigureFinder> {
  const dataKey = useCache ? cacheKey([await datasets.checksum(data), database], {}) : undefined;
  return {
    async find() {
      if (dataKey && lacksFurtherFigures(out, dataKey)) return figures;
      return figuresOf(await datasets.open(data, database));
    },
    async remember(chosen) {
      const hasFurtherFigures = chosen.some((figure) => !figures.includes(figure));
      if (dataKey && !hasFurtherFigures && existsSync(out)) await rememberNoFurtherFigures(out, dataKey);
    },
  };
}
