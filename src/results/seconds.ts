import { count, kind, result } from './core/result.js';

export const seconds = result({
  name: 'seconds',
  version: 1,
  row: 'a second of a run, for reads or for writes',
  key: ['second', 'kind'],
  large: true,
  columns: [
    { name: 'second', type: 'INTEGER', about: 'Second of the workload, from 0', minimum: 0 },
    kind,
    count('offered', 'Requests that were due in this second'),
    count('ok', 'Requests due in this second that succeeded, however late'),
    count('fail', 'Requests due in this second that failed, and had no effect'),
    count('unknown', 'Requests due in this second that may have had an effect or not'),
    count('dropped', 'Requests due in this second that were never sent'),
    count('within_100ms', 'Requests due in this second that succeeded within 100 ms of when they were due'),
    count('within_1s', 'Requests due in this second that succeeded within 1 s of when they were due'),
    count('attempts', 'Attempts of all requests due in this second'),
    count('served?', 'Successes that ended in this second, however late'),
  ],
  perRun: `
    WITH request_counts AS MATERIALIZED (
      -- one pass groups requests by when they were due and when they succeeded, because two passes take longer
      SELECT run_id, kind, ((due_ns - start_ns) // 1000000000)::INTEGER AS due_second,
        if(outcome = 'ok', (done_ns - start_ns) // 1000000000, NULL)::INTEGER AS done_second, outcome, count(*) AS n,
        count(*) FILTER (done_ns - due_ns <= 100000000) AS within_100ms, count(*) FILTER (done_ns - due_ns <= 1000000000) AS within_1s,
        sum(attempts)::BIGINT AS attempts
      FROM requests JOIN load_times USING (run_id) GROUP BY ALL
    ), due AS (
      SELECT run_id, due_second AS second, kind, sum(n) AS offered,
        ${['ok', 'fail', 'unknown', 'dropped'].map((one) => `sum(n) FILTER (outcome = '${one}') AS ${one}`).join(', ')},
        sum(within_100ms) FILTER (outcome = 'ok') AS within_100ms, sum(within_1s) FILTER (outcome = 'ok') AS within_1s, sum(attempts) AS attempts
      FROM request_counts GROUP BY ALL
    ), done AS (
      SELECT run_id, done_second AS second, kind, sum(n) AS served FROM request_counts WHERE done_second IS NOT NULL GROUP BY ALL
    )
    SELECT run_id, second, kind,
      ${['offered', 'ok', 'fail', 'unknown', 'dropped', 'within_100ms', 'within_1s', 'attempts', 'served'].map((name) => `coalesce(${name}, 0) AS ${name}`).join(', ')}
    FROM due FULL JOIN done USING (run_id, second, kind) WHERE second >= 0`,
});
