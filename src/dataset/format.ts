import { UserError } from '../common/errors.js';

/**
 * The format in which datasets are written. Raise the number if older versions of this program would misread or damage new datasets. An optional
 * column needs no new format. `src/migrate` reads all formats.
 */
export const FORMAT = 6;

/** Throws unless `format` is between 1 and `newest`. `place` names the file in the error. */
export function requireKnownFormat(format: number, newest: number, place: string): void {
  if (format >= 1 && format <= newest) return;
  throw new UserError(
    `${place} has format ${format}, and this version of dqlite-reliability reads formats 1 to ${newest}: install a newer version`,
  );
}
