import { availableParallelism } from 'node:os';
import { basename, resolve } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import type { Dataset } from '../../dataset/open.js';
import {
  candidatePaths,
  findDataset,
  isLog,
  isQueryFile,
  listDatasets,
  refuseLeftOutOfPackage,
} from '../../dataset/places.js';
import {
  type ResultsOptions,
  type TemporaryDataset,
  temporaryDataset,
} from '../../ingest/temporary-dataset.js';
import { openDataset } from '../../open/dataset.js';
import { isInNotebook } from '../display/display.js';

const OPTION_NAMES: readonly (keyof ResultsOptions)[] = [
  'query',
  'mapping',
  'columns',
  'values',
  'oneRun',
  'split',
  'keepCopies',
  'timeZone',
  'database',
  'scenario',
  'fault',
  'role',
  'injectAt',
  'liftAt',
  'duration',
  'finalZeros',
  'workers',
];

/** Notebooks rarely close their datasets, so these are removed when the process ends. */
const temporaryDatasets: TemporaryDataset[] = [];

/** Opens a dataset, or results that are ingested first. A query needs no name. */
export async function openData(name: string | undefined, options: ResultsOptions): Promise<Dataset> {
  const path = name && resolveData(name);
  const datasetPath = path && !isLog(path) ? path : undefined;
  checkOptions(options, datasetPath);
  // even beside a small dataset, a cell may query large files
  const settings = { threads: String(availableParallelism()) };
  if (datasetPath) return openDataset(datasetPath, settings, options.database);

  const query = options.query && isQueryFile(options.query) ? resolveData(options.query) : options.query;
  const temporary = await temporaryDataset(path, { ...options, query, queryFolders: candidatePaths('.') });
  removeAtExit(temporary);
  // Jupyter shows warnings in red, but a script's own output must stay clean
  const printReading = isInNotebook() ? console.log : console.warn;
  if (temporary.reading) printReading(temporary.reading.trimEnd());
  for (const note of temporary.notes)
    console.warn(`note: ${path ? note.replaceAll(path, basename(path)) : note}`);
  const dataset = await openDataset(temporary.folder, settings, temporary.database);
  const close = () => {
    dataset.close();
    temporary.remove();
  };
  return { ...dataset, close };
}

/** Finds a dataset, or else results, in the current folder or in one above it. @throws UserError if there is neither */
export function resolveData(name: string): string {
  const dataset = findDataset(name);
  if (dataset) return dataset;
  refuseLeftOutOfPackage(name);
  const results = candidatePaths(name).find(isLog);
  if (results) return results;
  throw new UserError(
    `no dataset in ${resolve(name)}, nor in ${name} relative to any parent folder\nExpected: a dataset, or a file or folder of results that "npm run ingest" can read\nThere are: ${listDatasets().join(', ')}`,
  );
}

function checkOptions(options: ResultsOptions, datasetPath: string | undefined): void {
  for (const [name, value] of Object.entries(options)) {
    if (!OPTION_NAMES.some((known) => known === name)) throw unknownName('option', name, OPTION_NAMES);
    if (value !== undefined && name !== 'database' && datasetPath)
      throw new UserError(
        `the option "${name}" describes a results file, but ${datasetPath} is a dataset: leave it out`,
      );
  }
}

function removeAtExit(temporary: TemporaryDataset): void {
  if (temporaryDatasets.length === 0)
    process.once('exit', () => {
      for (const { remove } of temporaryDatasets) remove();
    });
  temporaryDatasets.push(temporary);
}
