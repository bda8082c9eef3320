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
import { type ResultsOptions, temporaryDataset } from '../../ingest/temporary-dataset.js';
import { openDataset } from '../../open/dataset.js';
import type { Selection } from '../../sharing/rewrite/selection.js';
import { isInNotebook } from '../display/display.js';

export type DataOptions = ResultsOptions & Selection;

/** These also apply to a dataset. */
const SELECTING = ['where', 'database', 'workers'];

const OPTION_NAMES: readonly (keyof DataOptions)[] = [
  'where',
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
const removals: (() => void)[] = [];

/** Opens a dataset, or results that are ingested first. A query needs no name. */
export async function openData(name: string | undefined, options: DataOptions): Promise<Dataset> {
  const path = name && resolveData(name);
  const datasetPath = path && !isLog(path) ? path : undefined;
  checkOptions(options, datasetPath);
  if (datasetPath) return openSelected(datasetPath, options);

  const query = options.query && isQueryFile(options.query) ? resolveData(options.query) : options.query;
  const temporary = await temporaryDataset(path, { ...options, query, queryFolders: candidatePaths('.') });
  removeAtExit(temporary.remove);
  // Jupyter shows warnings in red, but a script's own output must stay clean
  const printReading = isInNotebook() ? console.log : console.warn;
  if (temporary.reading) printReading(temporary.reading.trimEnd());
  for (const note of temporary.notes)
    console.warn(`note: ${path ? note.replaceAll(path, basename(path)) : note}`);
  const { folder, database, workers, remove } = temporary;
  return closingAlso(await openSelected(folder, { where: options.where, database, workers }), remove);
}

async function openSelected(folder: string, { where, database, workers }: DataOptions): Promise<Dataset> {
  // even beside a small dataset, a cell may query large files
  const settings = { threads: String(availableParallelism()) };
  if (!where && workers === undefined) return openDataset(folder, settings, database);
  const { selectRuns } = await import('../../sharing/rewrite/selection.js');
  const selected = await selectRuns(folder, { where, workers });
  removeAtExit(selected[Symbol.dispose]);
  return closingAlso(await openDataset(selected.folder, settings, database), selected[Symbol.dispose]);
}

function closingAlso(dataset: Dataset, remove: () => void): Dataset {
  const close = () => {
    dataset.close();
    remove();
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

function checkOptions(options: DataOptions, datasetPath: string | undefined): void {
  for (const [name, value] of Object.entries(options)) {
    if (!OPTION_NAMES.some((known) => known === name)) throw unknownName('option', name, OPTION_NAMES);
    if (value !== undefined && !SELECTING.includes(name) && datasetPath)
      throw new UserError(
        `the option "${name}" describes a results file, but ${datasetPath} is a dataset: leave it out`,
      );
  }
}

function removeAtExit(removal: () => void): void {
  if (removals.length === 0)
    process.once('exit', () => {
      for (const remove of removals) remove();
    });
  removals.push(removal);
}
