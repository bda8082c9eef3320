/** What `created` is in datapackage.json if no run has a date. The field is required. */
export const NO_DATE = '1970-01-01T00:00:00.000Z';

/** Returns the day of `created`, such as `2026-12-27`; undefined if it is not known. */
export function dayOf(created: string): string | undefined {
  return Date.parse(created) === Date.parse(NO_DATE) ? undefined : created.slice(0, 10);
}
