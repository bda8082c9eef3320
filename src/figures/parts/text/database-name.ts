// Finds the database that a figure shows by searching its query result, which may have any shape.

import { shortDatabaseLabels } from '../../../format/labels.js';
import { databasesOf } from '../../../results/core/one-database.js';
import type { Queryable } from '../../../results/core/query.js';
import { databaseKey, isBuiltIn, type OfDatabase } from '../../../vocabulary/databases.js';
import { NOT_KNOWN } from '../../../vocabulary/not-known.js';

/** For each query result, all databases of the dataset that it comes from. */
const datasetDatabases = new WeakMap<object, readonly OfDatabase[]>();

/** Searching a large result takes milliseconds, and each caption and each attempt at a layout asks. */
const databasesShown = new WeakMap<object, readonly OfDatabase[]>();

export function databasesBehind(result: unknown): readonly OfDatabase[] {
  return datasetDatabases.get(result as object) ?? [];
}

/** Names the database if the result has exactly one. dqlite is only named if the dataset has others. */
export function databaseToName(result: unknown): string | undefined {
  const inDataset = databasesBehind(result);
  const [shown, ...others] = databasesShown.get(result as object) ?? databasesIn(result, inDataset);
  if (!shown || others.length > 0) return undefined;

  const hasOnlyDqlite = isDqlite(shown) && inDataset.every(isDqlite);
  const hasNoName = shown.database === NOT_KNOWN && inDataset.length === 1;
  if (hasOnlyDqlite || hasNoName) return undefined;
  return shortDatabaseLabels(inDataset)(shown);
}

export async function rememberDatabases(result: unknown, data: Queryable): Promise<void> {
  if (!(result instanceof Object)) return;
  const inDataset = await databasesOf(data);
  datasetDatabases.set(result, inDataset);
  databasesShown.set(result, databasesIn(result, inDataset));
}

/** Adds the name in parentheses at the end, or inside the parentheses that the caption ends with. */
export function mentionDatabase(caption: string, database: string | undefined): string {
  if (!database || database.split(', ').every((part) => caption.includes(part))) return caption;
  const sentence = caption.replace(/\.$/, '');
  if (sentence.endsWith(')')) return `${sentence.slice(0, -1)}; ${database}).`;
  return `${sentence} (${database}).`;
}

/** A row without a database stands for dqlite. */
function isDqlite(row: OfDatabase): boolean {
  return databaseKey(row) === databaseKey({});
}

function databasesIn(result: unknown, inDataset: readonly OfDatabase[]): OfDatabase[] {
  const databases = new Map<string, OfDatabase>();
  // The loop also visits what it adds to the set. Objects that many rows share are visited only once.
  const values = new Set([result]);
  for (const value of values) {
    if (!isPlainData(value)) continue;
    const database = databaseOfRow(value, inDataset);
    if (database) databases.set(databaseKey(database), database);
    for (const child of Object.values(value)) {
      if (typeof child === 'object') values.add(child);
    }
  }
  return [...databases.values()];
}

/** Instances of classes are not searched, because some are large, such as data frames. */
function isPlainData(value: unknown): value is object {
  if (!value) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}

/** A row that has only the column `database` gets its label from the dataset. */
function databaseOfRow(row: OfDatabase, inDataset: readonly OfDatabase[]): OfDatabase | undefined {
  const name = row.database;
  if (typeof name !== 'string') return undefined;
  if ('database_label' in row) return row;
  const labelled = inDataset.find(({ database }) => database === name);
  if (labelled) return labelled;
  return isBuiltIn(name) ? row : undefined;
}
