import type { Catalog } from '../../dataset/catalog.js';
import { literal } from '../../dataset/duck.js';
import { FAULT_LABELS } from '../../dataset/fault-labels.js';
import { REQUESTS } from '../../dataset/requests.js';
import { ESTIMATES } from '../derived/estimates.js';
import { PERFORMANCE_SUMMARY } from '../performance/summary-table.js';
import { PERFORMANCE } from '../performance/table.js';
import { SERIES_SUMMARY } from '../series/summary-table.js';
import { isDocumented, RUN_TABLES } from './tables.js';

const SHOW_TABLES = /^\s*show\s+tables\s*;?\s*$/i;

/**
 * Returns a function that makes `show tables` list only the documented tables, and those that the user makes later. The others are helpers,
 * and can still be queried. DuckDB itself lists all that has been created so far.
 */
export function hideInternalTables(catalog: Catalog): (sql: string) => string {
  const documented = [
    PERFORMANCE,
    PERFORMANCE_SUMMARY,
    SERIES_SUMMARY,
    REQUESTS,
    FAULT_LABELS,
    ESTIMATES,
    ...RUN_TABLES.filter(isDocumented),
  ].map(({ name }) => literal(name));
  const ours = [...RUN_TABLES.map(({ name }) => name), ...catalog.names()].map(literal);
  const list = `FROM (SHOW TABLES) WHERE name NOT IN (${ours.join(', ')}) UNION SELECT unnest([${documented.join(', ')}]) ORDER BY name`;
  return (sql) => (SHOW_TABLES.test(sql) ? list : sql);
}
