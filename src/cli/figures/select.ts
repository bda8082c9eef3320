// Selects the figures to draw, among the built-in ones and those in the user's files.

import { UserError } from '../../common/errors.js';
import { figures } from '../../figures/index.js';
import { chooseFigures } from '../../figures/output/figures.js';
import { compileErrors } from '../../figures/parts/added.js';
import type { Figure } from '../../figures/parts/figure.js';
import type { FiguresOptions } from './options.js';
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
  findInDataset: () => Promise<readonly Figure[]>,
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
