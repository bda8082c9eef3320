import { createTable } from '../../dataset/append.js';
import type { Catalog } from '../../dataset/catalog.js';
import { readColumns, toRows } from '../../dataset/columns.js';
import type { Queryable } from '../core/query.js';
import { makePerformance } from '../performance/rows.js';
import { makePerformanceSummary, PERFORMANCE_SUMMARY } from '../performance/summary-table.js';
import { PERFORMANCE } from '../performance/table.js';

/** Computes the table `performance` from the results in a catalog. */
export async function createPerformance(catalog: Catalog): Promise<void> {
  await createTable(catalog.duck, PERFORMANCE, PERFORMANCE.name, await makePerformance(withNumbers(catalog)));
}

export async function createPerformanceSummary(catalog: Catalog): Promise<void> {
  const rows = await makePerformanceSummary(withNumbers(catalog));
  await createTable(catalog.duck, PERFORMANCE_SUMMARY, PERFORMANCE_SUMMARY.name, rows);
}

export function withNumbers(catalog: Catalog): Queryable {
  const toNumber = (value: unknown) => (typeof value === 'bigint' ? Number(value) : value);
  return {
    async query<R extends object>(sql: string) {
      await catalog.defineNamed(sql);
      const result = await readColumns(await catalog.duck.connection.run(sql), Infinity, null);
      return toRows<R>({ ...result, columns: result.columns.map((column) => column.map(toNumber)) });
    },
  };
}
