// The latencies that the table `performance` lacks: those outside an outage, and the percentiles of a time series.
// They come from stored results, because a dataset need not have its requests.

import { NO_FAULT } from '../../vocabulary/faults.js';
import { PERCENTILE_COLUMNS, PERCENTILE_FACTS } from '../../vocabulary/percentiles.js';
import type { Queryable } from '../core/query.js';
import { PHASED_SERIES_SQL } from '../series/phases.js';
import { type LatencyMeasure, latencyMeasure, type Prefix } from './latency-measures.js';

export interface Latency {
  run_id: string;
  kind: string;
  measure: LatencyMeasure;
  /** Null if the outage left too little. */
  ms: number | null;
}

type Row<Columns> = Pick<Latency, 'run_id' | 'kind'> & Columns;

/** A percentile needs this many slower requests. */
const MIN_TAIL_REQUESTS = 4;
/** The last second of a backlog is on time too, and must not reach the median. */
const MIN_TIMELY_SECONDS = 3;
const SERIES_STATISTICS = ['mean_ms', 'p50_ms', 'p95_ms', 'p99_ms'] as const;

const CURVES = `(
  SELECT run_id, kind, latencies.part, share, n, since_due_ns / 1e6 AS ms, inject_at_s, arrivals FROM latencies JOIN runs USING (run_id)
  WHERE fault <> '${NO_FAULT}' AND NOT contains(coalesce(run_flags, ''), 'no_latency')
)`;

/**
 * The requests that waited out an outage are the slowest successes. So if a fraction f of the successes was on time, their median is the
 * quantile f / 2 of all, which is interpolated between the stored ones.
 */
const SINCE_SQL = `
  WITH parts AS (
    SELECT run_id, kind, CASE WHEN inject_at_s IS NULL THEN 'all' WHEN second >= lift_at_s THEN 'after' ELSE 'during' END AS part,
      sum(within_1s) AS timely, count(*) FILTER (within_1s > 0) AS timely_s
    FROM seconds JOIN (SELECT run_id, inject_at_s, lift_at_s FROM runs) USING (run_id)
    WHERE second >= coalesce(inject_at_s, 0) AND run_id IN (SELECT run_id FROM ${CURVES}) GROUP BY ALL
  ), steps AS (
    SELECT *, lead(share) OVER curve AS next_share, lead(ms) OVER curve AS next_ms FROM ${CURVES}
    WINDOW curve AS (PARTITION BY run_id, kind, part ORDER BY share)
  ), medians AS (
    SELECT run_id, kind, part, least(timely / n, 1) / 2 AS wanted, ms + (next_ms - ms) * (wanted - share) / (next_share - share) AS median_ms
    FROM parts JOIN steps USING (run_id, kind, part) WHERE timely_s >= ${MIN_TIMELY_SECONDS} AND share <= wanted AND wanted < next_share
      AND run_id NOT IN (SELECT run_id FROM impact WHERE NOT recovered)
  )
  SELECT run_id, kind, if(part = 'after', 'after_median_ms', 'since_median_ms') AS measure, median_ms AS ms
  FROM parts LEFT JOIN medians USING (run_id, kind, part)`;

/** The oldest datasets have no parts. But a closed loop sends almost nothing during an outage, so its median is not of the outage. */
const WHOLE_RUN_SQL = `
  SELECT run_id, kind, 'typical_median_ms' AS measure, ms FROM ${CURVES}
  WHERE part = 'all' AND share = 0.5 AND arrivals IS DISTINCT FROM 'open' AND run_id NOT IN (SELECT run_id FROM latencies WHERE part <> 'all')`;

const INTERVALS: Record<Exclude<Prefix, ''>, string> = {
  typical_: `phase = 'during' OR fault_s IS NULL`,
  before_: `phase = 'before'`,
  since_: `phase = 'during'`,
  after_: `phase = 'after'`,
};

export async function outsideLatencies(data: Queryable): Promise<Latency[]> {
  return [
    ...(await beforeFault(data)),
    ...(await data.query<Latency>(SINCE_SQL)),
    ...(await data.query<Latency>(WHOLE_RUN_SQL)),
    ...(await ofSeries(data)),
  ];
}

/** If the time of a fault is not stated, all requests are stored as before it. */
async function beforeFault(data: Queryable): Promise<Latency[]> {
  const latencies: Latency[] = [];
  for (const column of PERCENTILE_COLUMNS) {
    const { fraction, tailPercent } = PERCENTILE_FACTS[column];
    const rows = await data.query<Row<{ ms: number }>>(
      `SELECT run_id, kind, ms FROM ${CURVES} WHERE part = 'before' AND inject_at_s IS NOT NULL
         AND share = ${fraction} AND n * ${tailPercent} >= ${100 * MIN_TAIL_REQUESTS}`,
    );
    latencies.push(...rows.map((row) => ({ ...row, measure: latencyMeasure('before_', column) })));
  }
  return latencies;
}

/** Percentiles of intervals do not give those of a run, so these are the medians over the intervals in which requests succeeded. */
function ofSeries(data: Queryable): Promise<Latency[]> {
  const queries = Object.entries(INTERVALS).flatMap(([prefix, condition]) =>
    SERIES_STATISTICS.map(
      (statistic) =>
        `SELECT run_id, kind, '${latencyMeasure(prefix as Prefix, statistic)}' AS measure, median(${statistic}) AS ms
         FROM serving WHERE (${condition}) AND ${statistic} IS NOT NULL GROUP BY ALL`,
    ),
  );
  return data.query<Latency>(
    `WITH serving AS MATERIALIZED (FROM (${PHASED_SERIES_SQL}) WHERE throughput_per_s > 0) ${queries.join(' UNION ALL ')}`,
  );
}
