import { relative } from 'node:path';
import { packagePath } from '../common/paths.js';
import { datasetToRead, EXAMPLE, findDataset, REFERENCE } from '../dataset/places.js';
import { STUDY } from '../vocabulary/shipped-data.js';
import { printAside } from './terminal.js';

export const DEFAULT_DATA_HELP = `default: ${REFERENCE} if it exists, else a small example`;

/** Returns the folder that --data names. Falls back to the reference dataset, and then to the example. */
export function dataOrExample(dataOption: string | undefined): string {
  if (dataOption) return datasetToRead(dataOption);
  const reference = findDataset(REFERENCE);
  const choice = reference
    ? `the command uses ${REFERENCE}`
    : `there is no ${REFERENCE} here, so the command uses the example ${EXAMPLE}`;
  printAside(`note: ${choice}. For another dataset, such as ${STUDY}, add --data DIR.\n`);
  return reference ? relative('.', reference) || '.' : EXAMPLE;
}

/** Returns the shipped study, and says so. `argument` is how the command takes another dataset. */
export function studyByDefault(argument: string): string {
  printAside(`note: the command uses ${STUDY}. For another dataset, add ${argument}.\n`);
  return STUDY;
}

export const STUDY_OR_OWN_HELP = `default: ${STUDY}, or ${REFERENCE} for --database or if your project has its own`;

/** The dataset of a page, which is that of the main figures. Undefined if the choice is left to `dataOrExample`. */
export function dataOfPage({ data, database }: { data?: string; database?: string }): string | undefined {
  if (data !== undefined || database !== undefined) return data;
  const reference = findDataset(REFERENCE);
  if (reference && reference !== packagePath(REFERENCE)) return undefined;
  return findDataset(STUDY) && studyByDefault('--data DIR');
}
