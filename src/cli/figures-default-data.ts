// Chooses the datasets that `figures` draws without --data. The five plots come from the shipped study.
// Figures that it has no runs for come from the reference dataset. An installed package lacks that dataset,
// and uses a small example instead.

import { EXAMPLE, findDataset, REFERENCE } from '../dataset/places.js';
import { shippedDataOf } from '../figures/index.js';
import type { Figure } from '../figures/parts/figure.js';
import { shippedPath, studyBeside } from './data-or-example.js';
import type { FiguresOptions } from './figures-options.js';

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

/** Names the figures that are drawn from the example. Empty if there are none. */
export function exampleNote(chosen: readonly Figure[], run: string | undefined): string {
  const names = chosen.map(({ name }) => name).filter((name) => !shippedDataOf(name, run));
  if (names.length === 0) return '';
  return `note: there is no ${REFERENCE} here, so the command uses the example ${EXAMPLE} for ${names.join(', ')}. For another dataset, add --data DIR.\n`;
}
