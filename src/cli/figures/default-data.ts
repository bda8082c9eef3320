// Chooses the datasets that `figures` draws without --data. The five plots come from the shipped study.
// Figures that it has no runs for come from the reference dataset. An installed package lacks that dataset,
// and uses a small example instead.

import { relative } from 'node:path';
import { isCheckout, packagePath } from '../../common/paths.js';
import { EXAMPLE, findDataset, REFERENCE } from '../../dataset/places.js';
import { shippedDataOf } from '../../figures/index.js';
import type { Figure } from '../../figures/parts/figure.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import type { FiguresOptions } from './options.js';

/**
 * Returns the default dataset if the output of `figures` itself shows which data each figure uses. Otherwise
 * returns undefined, so that `chooseData` picks the default and prints a note about it.
 */
export function silentDefaultData(files: readonly string[], options: FiguresOptions): string | undefined {
  const defaultData = shippedPath(REFERENCE) ?? EXAMPLE;
  const alsoDrawsStudy = files.length === 0 && !options.watch && studyBeside(defaultData) !== undefined;
  return alsoDrawsStudy || isPackageDefault(files, options) ? defaultData : undefined;
}

/** Whether the command runs in an installed package, without a choice of data, folder, run or files. */
export function isPackageDefault(files: readonly string[], options: FiguresOptions): boolean {
  const usesDefaults = options.data === undefined && !options.out && !options.run && files.length === 0;
  return usesDefaults && !findDataset(REFERENCE);
}

/**
 * Returns the folder of the study to draw beside the default dataset. The study in an installed package is
 * not used if the user's project has its own data/reference.
 */
export function studyBeside(defaultData: string): string | undefined {
  const isStudyInPackage = !isCheckout && findDataset(STUDY) === packagePath(STUDY);
  if (isStudyInPackage && defaultData !== EXAMPLE) return undefined;
  return shippedPath(STUDY);
}

/** Returns the path of a shipped dataset, relative to the working directory, if the dataset exists. */
export function shippedPath(dataset: string): string | undefined {
  const folder = findDataset(dataset);
  if (!folder) return undefined;
  return relative('.', folder) || '.';
}

/** Names the figures that are drawn from the example. Empty if there are none. */
export function exampleNote(chosen: readonly Figure[], run: string | undefined): string {
  const names = chosen.map(({ name }) => name).filter((name) => !shippedDataOf(name, run));
  if (names.length === 0) return '';
  return `note: there is no ${REFERENCE} here, so the command uses the example ${EXAMPLE} for ${names.join(', ')}. For another dataset, add --data DIR.\n`;
}
