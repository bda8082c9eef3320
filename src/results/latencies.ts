import { double, varchar } from '../dataset/schema.js';
import { count, kind, nanoseconds, result } from './core/result.js';

/** The percentiles in the curves of figures, as shares from 0 to 0.9999. They are evenly spaced in log(1 - share). */
export const CURVE_SHARES: readonly number[] = Array.from({ length: 41 }, (_, i) => 1 - 10 ** (-i / 10));

/** The usual percentiles, as shares: 0 is the shortest latency, and 1 the longest. */
export const NAMED_SHARES: readonly number[] = [
  0, 0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.995, 0.999, 0.9999, 1,
];

/** The percentiles that `npm run summary` prints, as shares. */
export const SUMMARY_SHARES: readonly number[] = [0.5, 0.9, 0.99, 0.999, 1];

const STORED_SHARES = [...new Set([...CURVE_SHARES, ...NAMED_SHARES])].sort((a, b) => a - b);

export const latencies = result({
  name: 'latencies',
  version: 1,
  row: 'a percentile of latency of the successful reads, or writes, in a part of a run',
  key: ['part', 'kind', 'share'],
  large: true,
  columns: [
    varchar(
      'part',
      'before: requests that ended before the fault; during: those under way during the fault; after: those due after its lift; all: all requests. A run without a fault only has the parts before and all',
      { oneOf: ['all', 'before', 'during', 'after'] },
    ),
    kind,
    double('share', 'Share of the requests up to this percentile, such as 0.99 (nearest rank)', {
      minimum: 0,
    }),
    nanoseconds('since_due_ns?', 'Latency from when a request was due'),
    nanoseconds('since_sent_ns?', 'Latency from when a request was first sent; null for the 2022 benchmark'),
    count('n?', 'Number of successful requests'),
  ],
  perRun: `
    WITH waits AS (
      -- arrivals is null for the 2022 benchmark, which does not record when a request was sent
      SELECT run_id, kind, done_ns - due_ns AS due_wait, if(arrivals IS NULL, NULL, done_ns - sent_ns) AS sent_wait,
        CASE WHEN fault_ns IS NULL OR done_ns < fault_ns THEN 'before'
          WHEN lift_ns IS NULL OR due_ns < lift_ns THEN 'during' ELSE 'after' END AS part
      FROM requests JOIN load_times USING (run_id) JOIN runs USING (run_id) WHERE outcome = 'ok'
    ), quantiles AS (
      SELECT run_id, coalesce(part, 'all') AS part, kind, count(*) AS n,
        quantile_disc(due_wait, [${STORED_SHARES.join(', ')}]) AS due, quantile_disc(sent_wait, [${STORED_SHARES.join(', ')}]) AS sent
      FROM waits GROUP BY GROUPING SETS ((run_id, kind, part), (run_id, kind))
    )
    SELECT run_id, part, kind, unnest([${STORED_SHARES.map((share) => share.toExponential()).join(', ')}]) AS share,
      unnest(due) AS since_due_ns, unnest(sent) AS since_sent_ns, n
    FROM quantiles`,
});
