import { availableParallelism } from 'node:os';
import { basename, resolve } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import type { Dataset } from '../../dataset/open.js';
import {
  candidatePaths,
  findDataset,
  isLog,
  listDatasets,
  refuseLeftOutOfPackage,
} from '../../dataset/places.js';
import {
  type ResultsOptions,
  type TemporaryDataset,
  temporaryDataset,
} from '../../ingest/temporary-dataset.js';
import { openDataset } from '../../open/dataset.js';

const OPTION_NAMES: readonly (keyof ResultsOptions)[] = [
  'mapping',
  'columns',
  'values',
  'oneRun',
  'split',
  'timeZone',
  'database',
  'scenario',
  'fault',
  'role',
  'injectAt',
  'liftAt',
  'duration',
  'workers',
];

/** Notebooks rarely close their datasets, so these are removed when the process ends. */
const temporaryDatasets: TemporaryDataset[] = [];

/** Opens a dataset, or results that are ingested first. */
export async function openData(name: string, options: ResultsOptions): Promise<Dataset> {
  const path = resolveData(name);
  checkOptions(options, path);
  // even beside a small dataset, a cell may query large files
  const settings = { threads: String(availableParallelism()) };
  if (!isLog(path)) return openDataset(path, settings, options.database);

  const temporary = await temporaryDataset(path, options);
  removeAtExit(temporary);
  for (const note of temporary.notes) console.warn(`note: ${note.replaceAll(path, basename(path))}`);
  const dataset = await openDataset(temporary.folder, settings);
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

function checkOptions(options: ResultsOptions, path: string): void {
  for (const [name, value] of Object.entries(options)) {
    if (!OPTION_NAMES.some((known) => known === name)) throw unknownName('option', name, OPTION_NAMES);
    if (value !== undefined && name !== 'database' && !isLog(path))
      throw new UserError(
        `the option "${name}" describes a results file, but ${path} is a dataset: leave it out`,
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
