import { amount, result } from './core/result.js';

const RANGES_PER_DECADE = 8;

export const latencyHeat = result({
  name: 'latency_heat',
  version: 1,
  row: 'a cell of a heat map: a span of time and a range of latency in which requests succeeded',
  key: ['time_s', 'from_ms'],
  large: true,
  mayMixVersions: true, // no figure compares runs in this table
  columns: [
    amount('time_s', 's', 'Start of the span, from the start of the workload'),
    amount('width_s', 's', 'Length of the span: 0.5 s, or 1 s if the run is longer than 40 s'),
    amount('from_ms', 'ms', 'Lower end of the range'),
    amount('to_ms', 'ms', 'Upper end of the range. Ranges have the same width on a logarithmic axis'),
    { name: 'operations', type: 'BIGINT', about: 'Number of requests', minimum: 1 },
  ],
  perRun: `
    WITH span AS (
      SELECT run_id, start_ns, duration_s, width_s, (width_s * 1e9)::BIGINT AS width_ns
      FROM (SELECT *, if(duration_s > 40, 1, 0.5)::DOUBLE AS width_s FROM runs) JOIN load_times USING (run_id)
    ), cells AS (
      SELECT run_id, (done_ns - start_ns) // width_ns AS bucket,
        floor(log10(greatest(done_ns - due_ns, 1) / 1e6) * ${RANGES_PER_DECADE})::INTEGER AS range, count(*) AS operations
      FROM requests JOIN span USING (run_id) WHERE outcome = 'ok' GROUP BY run_id, bucket, range
    )
    SELECT run_id, bucket::DOUBLE * width_s AS time_s, width_s, 10 ** (range / ${RANGES_PER_DECADE}.0) AS from_ms,
      10 ** ((range + 1) / ${RANGES_PER_DECADE}.0) AS to_ms, operations
    FROM cells JOIN span USING (run_id)
    WHERE bucket >= 0 AND bucket * width_s < duration_s`,
});
