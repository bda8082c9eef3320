import { PERCENTILE_COLUMNS } from '../../vocabulary/percentiles.js';
import type { Queryable } from '../core/query.js';

/** Values of `performance` with which an analysis of a dataset can start. */
export interface Defaults {
  /** The operation type: read, write or request. */
  kind: string;
  /** Null if the data does not state it. */
  workers: number | null;
  workload: string;
  /** Throughput, or a latency if the data has no throughput. */
  metric: string;
}

const WITHOUT_ROWS: Defaults = { kind: 'read', workers: null, workload: '', metric: 'throughput_per_s' };

/** Chooses the load with the most configurations. Reads are preferred, if they cover more than half as many. */
export async function defaultsOf(data: Queryable): Promise<Defaults> {
  const metrics = ['throughput_per_s', 'mean_ms', 'p99_ms', ...PERCENTILE_COLUMNS];
  const cases = metrics.map((metric) => `WHEN count(${metric}) > 0 THEN '${metric}'`);
  const [defaults] = await data.query<Defaults>(`
    SELECT kind, workers, workload,
      CASE ${cases.join(' ')} ELSE 'p50_ms' END AS metric
    FROM performance GROUP BY kind, workers, workload
    QUALIFY 2 * count(DISTINCT setting) > max(count(DISTINCT setting)) OVER ()
    ORDER BY kind <> 'read', count(DISTINCT setting) DESC, workers DESC, kind, workload`);
  return defaults ?? WITHOUT_ROWS;
}
