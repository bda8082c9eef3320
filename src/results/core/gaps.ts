/** A time without a success is an outage only if it is at least this long, in ns. */
const MIN_OUTAGE_NS = 250_000_000;

/**
 * Returns SQL with the longest time without a success in each run (`longest_ns`), and the end of its first outage (`outage_end_ns`).
 * @param periods a table with `run_id`, and the time to look at: `from_ns` to `end_ns`
 */
export const gapsSql = (periods: string): string => `
  WITH successes AS (
    -- grouping the successes by ms is faster than sorting them all; an extra row at the end of the workload closes the last gap
    SELECT run_id, from_ns, done_ns // 1000000 AS ms, min(done_ns) AS first_ns, max(done_ns) AS last_ns
    FROM requests JOIN ${periods} USING (run_id) WHERE outcome = 'ok' AND done_ns >= from_ns AND done_ns < end_ns GROUP BY ALL
    UNION ALL SELECT run_id, from_ns, end_ns // 1000000 + 1, end_ns, NULL FROM ${periods}
  ), gaps AS (
    SELECT run_id, first_ns AS until_ns, first_ns - coalesce(lag(last_ns) OVER (PARTITION BY run_id ORDER BY ms), from_ns) AS gap_ns
    FROM successes
  )
  SELECT run_id, max(gap_ns) AS longest_ns, min(until_ns) FILTER (gap_ns >= ${MIN_OUTAGE_NS}) AS outage_end_ns FROM gaps GROUP BY run_id`;
