import type { Queryable } from '../core/query.js';

/** The times at which writes of a run succeeded, or its requests if it has no writes, in s after its fault and rounded to `stepS`. */
export function responseTimes(
  data: Queryable,
  run: string,
  [fromS, toS]: readonly [number, number],
  stepS: number,
) {
  return data.query<{ time_s: number; kind: string }>(
    `WITH responses AS (
       SELECT kind, (done_ns - (SELECT min(time_ns) FROM events WHERE run_id = $run AND event = 'fault_injected')) / 1e9 AS after_s
       FROM requests WHERE run_id = $run AND outcome = 'ok' AND after_s BETWEEN $from AND $to
     )
     SELECT DISTINCT round(round(after_s / $step) * $step, 3) AS time_s, kind FROM responses
     WHERE kind = (SELECT max(kind) FROM responses) ORDER BY time_s`,
    { run, from: fromS, to: toS, step: stepS },
  );
}
