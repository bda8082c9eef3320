import { UserError } from '../common/errors.js';

/**
 * The newest format of datasets. Raise the number if older versions of this program would misread or damage new datasets. An optional
 * column needs no new format. `src/compat` reads older formats.
 */
export const FORMAT = 5;

/** 0.4.0 does not know these tables, and deletes them when it upgrades a dataset of format 2. */
const TABLES_OF_FORMAT_3 = ['run_totals', 'slices'];

/** Returns the oldest format that can hold these tables, so that as many releases as possible open the dataset. */
export function formatFor(tables: readonly { name: string }[]): number {
  if (tables.some(({ name }) => name === 'stated_outages')) return 5;
  if (tables.some(({ name }) => name === 'series')) return 4;
  return tables.some(({ name }) => TABLES_OF_FORMAT_3.includes(name)) ? 3 : 2;
}

/** Throws unless `format` is between 1 and `newest`. `place` names the file in the error. */
export function requireKnownFormat(format: number, newest: number, place: string): void {
  if (format >= 1 && format <= newest) return;
  throw new UserError(
    `${place} has format ${format}, and this version of dqlite-reliability reads formats 1 to ${newest}: install a newer version`,
  );
}
