import { join } from 'node:path';
import { type Duck, settingsFor } from './duck.js';
import { TABLES } from './schema.js';
import { defineTable } from './views.js';

/** Defines the tables of a dataset in the current format. */
export async function defineTables(duck: Duck, folder: string): Promise<void> {
  for (const table of Object.values(TABLES)) await defineTable(duck, folder, table);
}

/** Returns DuckDB's settings for work on the tables of these datasets. */
export function settingsForDatasets(...folders: string[]): Record<string, string> {
  return settingsFor(
    folders.flatMap((folder) => Object.values(TABLES).map(({ file }) => join(folder, file))),
  );
}
