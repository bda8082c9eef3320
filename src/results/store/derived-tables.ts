import { createTable } from '../../dataset/append.js';
import type { Catalog } from '../../dataset/catalog.js';
import type { Queryable } from '../core/query.js';
import { ESTIMATES } from '../derived/estimates.js';
import { makeEstimates } from '../derived/make-estimates.js';
import { makePerformance } from '../performance/rows.js';
import { PERFORMANCE } from '../performance/table.js';

/** Computes the table `estimates` from the results in a catalog. */
export async function createEstimates(catalog: Catalog): Promise<void> {
  await createTable(catalog.duck, ESTIMATES, ESTIMATES.name, await makeEstimates(withNumbers(catalog)));
}

/** Computes the table `performance` from the results in a catalog. */
export async function createPerformance(catalog: Catalog): Promise<void> {
  await createTable(catalog.duck, PERFORMANCE, PERFORMANCE.name, await makePerformance(withNumbers(catalog)));
}

function withNumbers(catalog: Catalog): Queryable {
  const withoutBigints = (row: object) =>
    Object.fromEntries(Object.entries(row).map(([name, v]) => [name, typeof v === 'bigint' ? Number(v) : v]));
  return {
    query: async <R extends object>(sql: string) => (await catalog.query(sql)).map(withoutBigints) as R[],
  };
}
