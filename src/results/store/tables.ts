import { TABLES, type TableDef } from '../../dataset/schema.js';
import type { Result } from '../core/result.js';
import { RESULTS } from '../index.js';

export const RESULT_TABLES: readonly Result[] = Object.values(RESULTS);

/** The tables that the toolkit reads from a dataset's files: what was recorded in each run, and its results. */
export const RUN_TABLES: readonly TableDef[] = [...Object.values(TABLES), ...RESULT_TABLES];

/** The inputs of other results. They are stored and can be queried, but neither the manual nor a list of tables shows them. */
const INTERNAL_TABLES: readonly TableDef[] = [
  RESULTS.latency_heat,
  RESULTS.outage_intervals,
  RESULTS.recovery,
  RESULTS.service_levels,
  RESULTS.timelines,
];

/** A dataset may not store these for its runs with requests, so a query that names one may read all requests. */
export const MAY_READ_REQUESTS: readonly Result[] = [RESULTS.latency_heat, RESULTS.outage_intervals];

export const isDocumented = ({ name }: Pick<TableDef, 'name'>): boolean =>
  !INTERNAL_TABLES.some((table) => table.name === name);
