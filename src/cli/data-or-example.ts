import { relative } from 'node:path';
import { datasetToRead, EXAMPLE, findDataset, REFERENCE } from '../dataset/places.js';
import { printAside } from './terminal.js';

export const DEFAULT_DATA_HELP = `default: ${REFERENCE} if it exists, else a small example`;

/** Returns the folder that --data names. Falls back to the reference dataset, and then to the example. */
export function dataOrExample(dataOption: string | undefined): string {
  if (dataOption) return datasetToRead(dataOption);
  const reference = findDataset(REFERENCE);
  if (reference) return relative('.', reference) || '.';
  printAside(
    `note: there is no ${REFERENCE} here, so the command uses the example ${EXAMPLE}. To use your own dataset, add --data DIR.\n`,
  );
  return EXAMPLE;
}
