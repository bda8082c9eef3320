import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Catalog } from '../dataset/catalog.js';
import type { Column, TableDef } from '../dataset/schema.js';
import { defineTable } from '../dataset/views.js';
import { SUPERSEDED_RESULTS } from './superseded-results.js';

/** The file of each result in format 1. These files hold only the runs whose requests are not in the dataset. */
const RESULT_FILES_1: Readonly<Record<string, string>> = {
  outcomes: 'tallies.csv',
  percentiles: 'percentiles.csv',
  windows: 'windows.csv',
  outages: 'outages.csv',
};

export const RESULT_TABLES_1: readonly TableDef[] = Object.values(SUPERSEDED_RESULTS).flatMap((table) => {
  const file = RESULT_FILES_1[table.name];
  return file ? { ...table, file } : [];
});

/** Returns SQL for the seconds from a run's fault to the first event that meets `condition`. */
const secondsUntil = (condition: string) =>
  `SELECT min(time_ns - fault_ns)::DOUBLE / 1e9 FROM (
     SELECT run_id AS event_run_id, * EXCLUDE (run_id) FROM load_times JOIN events USING (run_id)
   ) WHERE event_run_id = run_id AND ${condition}`;

/** How to read the columns that format 1 lacks, or stores differently. */
const COLUMN_OVERRIDES: Readonly<Record<string, Partial<Column>>> = {
  definition: { optional: true, defaultSql: 1 },
  error_class: { readAs: `coalesce(error_class, 'none')` },
  new_leader_s: {
    defaultSql: secondsUntil(
      `event = 'leader_changed' AND node IS NOT NULL AND time_ns > fault_ns AND time_ns <= end_ns`,
    ),
  },
  lift_s: { defaultSql: secondsUntil(`event = 'fault_lifted' AND time_ns < end_ns`) },
};

/** Defines a view of the stored rows of a result, for a dataset in format 1. Returns false if the result has no file there. */
export async function defineResultsOfFormat1(
  catalog: Catalog,
  folder: string,
  result: TableDef,
  view: string,
): Promise<boolean> {
  const file = RESULT_FILES_1[result.name];
  if (!file || !existsSync(join(folder, file))) return false;
  const columns = result.columns.map((column) => ({ ...column, ...COLUMN_OVERRIDES[column.name] }));
  await catalog.defineNamed('load_times');
  await defineTable(catalog.duck, folder, { ...result, file, columns }, view);
  return true;
}
