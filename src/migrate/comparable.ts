// Which stored results today's rules must give again.

import { type Catalog, hasRows } from '../dataset/catalog.js';
import { inspectCsv } from '../dataset/csv-file.js';
import { type Column, NOT_KNOWN } from '../dataset/schema.js';
import { isCurrentSql, type Result } from '../results/core/result.js';
import { BLOCK_ID_STEP } from '../results/performance/block-ids.js';
import { NOTE_SEPARATOR, NOTES } from '../vocabulary/notes.js';
import { TRANSLATED_VERSION } from './translated.js';

export interface ComparableRows {
  columns: readonly Column[];
  /** SQL on `run_id`. */
  condition: string;
}

export async function comparableRows(
  catalog: Catalog,
  folder: string,
  result: Result,
): Promise<ComparableRows | undefined> {
  const { name, from, minVersion } = result;
  if (await hasRows(catalog, `stored_${name} WHERE NOT ${isCurrentSql(result)}`)) return undefined;
  if (
    from === 'requests' &&
    (await hasRows(catalog, `stored_errors WHERE definition = ${TRANSLATED_VERSION}`))
  )
    return undefined;

  // a result with `minVersion` has changed for some runs only, and their stored rows may be from before
  const changedRuns = `SELECT run_id FROM (SELECT run_id, max(definition) AS definition FROM ${name} GROUP BY ALL) computed
    JOIN (SELECT run_id, max(definition) AS definition FROM stored_${name} GROUP BY ALL) kept USING (run_id) WHERE kept.definition < computed.definition`;
  const missing = missingPercentiles(folder, result);
  return {
    columns: result.columns.filter((column) => !missing.includes(column)),
    condition: minVersion ? `run_id NOT IN (${changedRuns})` : 'true',
  };
}

/** Up to 0.7.0, `service_levels` had fewer percentiles. */
function missingPercentiles(folder: string, result: Result): Column[] {
  const percentiles = result.columns.filter(({ name }) => /^p\d+_(due|sent)_ms$/.test(name));
  if (percentiles.length === 0) return [];
  const { header } = inspectCsv(folder, result);
  return percentiles.filter(({ name }) => header && !header.includes(name));
}

export function currentCell(column: string, text: string, row: Record<string, unknown>): string {
  if (column === 'label') return currentLabel(text, row);
  if (column === 'note') return withSharedDiskNote(text, String(row[column]));
  // up to 0.9.0, every dataset numbered its blocks from 1
  const isSameBlock = column === 'block_id' && (Number(row[column]) - Number(text)) % BLOCK_ID_STEP === 0;
  return isSameBlock ? String(row[column]) : text;
}

/** Up to 0.9.0, a follower's writes on a shared disk had no note. */
function withSharedDiskNote(stored: string, current: string): string {
  const index = current.split(NOTE_SEPARATOR).indexOf(NOTES.sharedDisk);
  if (index < 0) return stored;
  const notes = stored ? stored.split(NOTE_SEPARATOR) : [];
  return notes.toSpliced(index, 0, NOTES.sharedDisk).join(NOTE_SEPARATOR);
}

/** Up to 0.8.0, the label of an imported fault could have the name that the import made up for its scenario. */
function currentLabel(label: string, { fault, target_role }: Record<string, unknown>): string {
  const name = `, ${[fault, target_role].filter((part) => part !== NOT_KNOWN).join('-')}`;
  const index = `${label},`.lastIndexOf(`${name},`);
  return index < 0 ? label : label.slice(0, index) + label.slice(index + name.length);
}
