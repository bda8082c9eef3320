import { cached } from '../core/query.js';

/** What only a run's events record about its setup. Null if they do not. */
export interface Conditions {
  run_id: string;
  has_start: boolean;
  /** The CPUs to which the run was confined, such as `0,2`. */
  cpus: string | null;
  delay_injectors: string | null;
  swap_devices: string | null;
}

const detailsSql = (event: string, pattern: string) =>
  `nullif(array_to_string(list_sort(list_distinct(list(nullif(regexp_extract(detail, '${pattern}', 1), '')) FILTER (event = '${event}'))), ' and '), '')`;

export const conditionsByRun = cached(async (data): Promise<ReadonlyMap<string, Conditions>> => {
  const rows = await data.query<Conditions>(
    `SELECT run_id, bool_or(event = 'workload_started') AS has_start,
       ${detailsSql('workload_started', '^CPUs (.+)')} AS cpus,
       ${detailsSql('fault_injected', '\\bby (netem|a queue)')} AS delay_injectors,
       ${detailsSql('fault_injected', 'with swap \\((.+)\\)')} AS swap_devices
     FROM events GROUP BY run_id`,
  );
  return new Map(rows.map((row) => [row.run_id, row]));
});

interface SlicedRun {
  run_id: string;
  kind: string;
  slices: number;
  seconds: number;
  /** Whether other configurations ran between its slices. */
  is_interleaved: boolean;
}

/** How long each operation type of a study's run was measured. */
export const slicedRuns = cached((data) =>
  data.query<SlicedRun>(
    `SELECT run_id, kind, count(*)::DOUBLE AS slices, sum(seconds) AS seconds,
       (max(start_ns) - min(start_ns)) / 1e9 > 2 * sum(seconds) AS is_interleaved
     FROM slices WHERE seconds > 0 GROUP BY run_id, kind ORDER BY kind`,
  ),
);
