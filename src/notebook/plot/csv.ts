import { spreadsheetCsv } from '../../common/csv.js';
import type { DrawnRows } from './drawn-rows.js';
import { spreadFields } from './encoding.js';

/** Returns a row for each mark: its names, and then its means with their intervals. */
export function plotCsv({ values, x, y }: DrawnRows): string {
  const headers = new Map(Object.keys(values[0] ?? {}).map((field) => [field, field]));
  for (const { field, ratioUnit } of [x, y].filter(({ aggregate }) => aggregate)) {
    const { low, high, singles } = spreadFields(field);
    for (const name of [field, low, high, singles]) headers.delete(name);
    for (const name of values.some((row) => low in row) ? [field, low, high] : [field])
      headers.set(name, ratioUnit ? name.replace('mean', 'share') : name);
  }
  const rows = values.map((row) =>
    Object.fromEntries([...headers].map(([field, header]) => [header, row[field]])),
  );
  return spreadsheetCsv([...headers.values()], rows);
}
