// Datasets of earlier releases have fewer percentiles in `service_levels`.

import { inspectCsv } from '../dataset/csv-file.js';
import type { Column, TableDef } from '../dataset/schema.js';

/** Returns the percentiles that the stored file of a table does not have. */
export function missingPercentiles(folder: string, table: TableDef): Column[] {
  const percentiles = table.columns.filter(({ name }) => /^p\d+_(due|sent)_ms$/.test(name));
  if (percentiles.length === 0) return [];
  const { header } = inspectCsv(folder, table);
  return percentiles.filter(({ name }) => header && !header.includes(name));
}
