// Which intervals of a time series are before, during and after its faults.

/** Clocks jitter, so this fraction of an interval may lie across the start or the end of a fault. */
const EDGE_TOLERANCE = 0.1;

/**
 * SQL for the rows of `series` within the duration of their run, with `phase` and `fault_s`, the start of the first fault. The phase is
 * null between two faults, across the start or the end of one, and if no time is stated.
 */
export const PHASED_SERIES_SQL = `
  WITH faults AS (
    SELECT run_id, min(time_s) FILTER (event = 'fault_injected') AS from_s,
      coalesce(min(time_s) FILTER (event = 'fault_lifted'), 'infinity') AS to_s
    FROM events WHERE event IN ('fault_injected', 'fault_lifted') GROUP BY run_id, fault_no
  ), windows AS ( -- faults that are never lifted overlap
    SELECT run_id AS window_run, min(from_s) AS from_s, to_s FROM faults GROUP BY ALL
  ), intervals AS (
    SELECT *, time_s + ${EDGE_TOLERANCE} * width_s AS inner_from_s, time_s + (1 - ${EDGE_TOLERANCE}) * width_s AS inner_to_s
    FROM builtin.series JOIN (SELECT run_id, duration_s, inject_at_s AS fault_s, lift_at_s FROM runs) USING (run_id) WHERE time_s < duration_s
  )
  SELECT intervals.*,
    CASE WHEN window_run IS NOT NULL THEN 'during' WHEN inner_to_s <= fault_s THEN 'before' WHEN inner_from_s >= lift_at_s THEN 'after' END AS phase
  FROM intervals LEFT JOIN windows ON run_id = window_run AND inner_from_s >= from_s AND inner_to_s <= to_s`;

/** SQL for the mean of a rate over the time of the intervals that have it. */
export function meanRateSql(column: string, condition = 'true'): string {
  return weightedMeanSql(column, 'width_s', condition);
}

/** SQL for the mean latency of the requests of some intervals. */
export const MEAN_LATENCY_SQL = weightedMeanSql('mean_ms', 'width_s * throughput_per_s', 'true');

/** The rounding makes the sums the same in whichever order they are taken. */
function weightedMeanSql(column: string, weight: string, condition: string): string {
  const filter = `FILTER (${column} IS NOT NULL AND ${condition})`;
  return `round(fsum(${column} * ${weight}) ${filter} / nullif(fsum(${weight}) ${filter}, 0), 6)`;
}
