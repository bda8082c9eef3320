import { createTable } from '../../dataset/append.js';
import type { Catalog } from '../../dataset/catalog.js';
import { ESTIMATES } from '../../results/derived/estimates.js';
import { makeEstimates } from '../../results/derived/make-estimates.js';
import { withNumbers } from '../../results/store/with-numbers.js';
import { speedRows } from './speed-rows.js';

/** Computes the table `estimates`, with the rows that only users' programs read. */
export async function createEstimates(catalog: Catalog): Promise<void> {
  const data = withNumbers(catalog);
  const rows = [...(await speedRows(data)), ...(await makeEstimates(data))];
  await createTable(catalog.duck, ESTIMATES, ESTIMATES.name, rows);
}
