import { defineTables1 } from '../compat/dataset-1.js';
import { defineOldNames } from '../compat/old-names.js';
import { createCatalog } from '../dataset/catalog.js';
import { defineTables } from '../dataset/define-tables.js';
import type { Duck } from '../dataset/duck.js';
import { declareFaultLabels } from '../dataset/fault-labels.js';
import { type Dataset, type Definitions, openTables } from '../dataset/open.js';
import { declareRequests } from '../dataset/requests.js';
import { DEFAULT_LATENESS, isDefaultLateness, type Lateness } from '../results/core/lateness.js';
import { restrictToDatabase } from '../results/core/one-database.js';
import { declareDigests } from '../results/store/digests.js';
import { hideInternalTables } from '../results/store/table-list.js';
import { declareStoredResults } from './stored-results.js';

/**
 * Opens a dataset with its tables and results. Stored results are used if they have the current version. Outdated results are recomputed
 * for all runs, so that no two versions are compared. If the requests of some runs are missing, outdated results are used as they are.
 * @param database keeps only the runs of this database
 */
export function openDataset(
  folder: string,
  settings?: Readonly<Record<string, string>>,
  database?: string,
): Promise<Dataset> {
  return openTables(folder, (duck, path, format) => defineDataset(duck, path, format, database), settings);
}

export async function withDataset<T>(
  folder: string,
  use: (data: Dataset) => Promise<T>,
  database?: string,
): Promise<T> {
  const data = await openDataset(folder, {}, database);
  return use(data).finally(() => data.close());
}

/** Opens a dataset whose `seconds`, `impact` and `estimates` count by this lateness. Runs without stored requests then have no such numbers. */
export function openWithLateness(folder: string, lateness: Lateness): Promise<Dataset> {
  return openTables(folder, (duck, path, format) => defineDataset(duck, path, format, undefined, lateness));
}

export async function withLateness<T>(
  folder: string,
  lateness: Lateness,
  use: (data: Dataset) => Promise<T>,
): Promise<T> {
  const data = await openWithLateness(folder, lateness);
  return use(data).finally(() => data.close());
}

/** Presents a dataset of any format as the current tables and results, and also under their former names. @internal */
export async function defineDataset(
  duck: Duck,
  folder: string,
  format: number,
  database?: string,
  lateness = DEFAULT_LATENESS,
): Promise<Definitions> {
  await (format === 1 ? defineTables1 : defineTables)(duck, folder);
  const catalog = createCatalog(duck);
  declareRequests(catalog);
  declareFaultLabels(catalog);
  declareDigests(catalog, lateness);
  declareStoredResults(catalog, folder, format, !isDefaultLateness(lateness));
  await defineOldNames(catalog);
  const rewrite = await hideInternalTables(catalog);
  if (database !== undefined) await restrictToDatabase(duck, database);
  return { catalog, rewrite };
}
