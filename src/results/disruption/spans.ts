import { BAD_SECONDS_SQL } from './bad-seconds.js';
import { IN_TIME_S, MAX_CHANCE } from './rules.js';

/**
 * Where few requests are sent and only some fail, seconds pass without a failure by chance. `min_proof` is the number of good requests that
 * it takes to rule this out. `sent` counts the requests of a run up to the end of a second.
 */
const PROOF = `totals AS MATERIALIZED (
  SELECT run_id, second, sum(n) AS n, sum(late) AS late, sum(sum(n)) OVER (PARTITION BY run_id ORDER BY second) AS sent FROM since GROUP BY run_id, second
), depths AS MATERIALIZED (
  SELECT run_id, sum(late) AS late_in_all, sum(late) / sum(n) AS depth, if(depth >= 1, 1, ln(${MAX_CHANCE}) / ln(1 - depth)) AS min_proof
  FROM totals SEMI JOIN bad_cells USING (run_id, second) GROUP BY run_id
)`;

/** Bad seconds join across one good second, and across good seconds that prove nothing. */
const GROUPS = `grouped AS MATERIALIZED (
  SELECT *, sum(is_first::INTEGER) OVER (PARTITION BY run_id ORDER BY second) AS span FROM (
    SELECT bad.*, coalesce(sent, 0) AS sent_so_far, coalesce(
      bad.second - lag(bad.second) OVER run > 2
      AND sent_so_far - if(totals.second = bad.second, n, 0) - lag(sent_so_far) OVER run >= coalesce(min_proof, 0), true) AS is_first
    FROM bad_seconds bad ASOF LEFT JOIN totals ON bad.run_id = totals.run_id AND bad.second >= totals.second
      LEFT JOIN depths ON bad.run_id = depths.run_id
    WINDOW run AS (PARTITION BY bad.run_id ORDER BY bad.second)
  )
), groups AS MATERIALIZED (
  SELECT run_id, span, min(second) AS first_second, max(second) AS last_second,
    arg_max(last_kind, last_s) AS last_kind, max(until_s) AS until_s, bool_or(has_wait) AS has_wait, max(sent_so_far) AS sent,
    max(second) FILTER (is_silent) + 1 AS silent_until_s,
    -- the seconds at the edges count by how bad they are beside the worst, if requests are not stored, or if some fail all the time
    if(max(second) - min(second) < 2, 1, max(share)) AS worst, arg_min(share, second) / worst AS first_part, arg_max(share, second) / worst AS last_part,
    bool_or(has_errors) AND NOT bool_or(has_wait) AND max(second) - min(second) >= 2 AND count(first_s) > 0 AS is_blurred,
    if(is_blurred, greatest(min(first_s), min(second) + 1 - first_part), min(first_s)) AS first_s,
    if(is_blurred, least(max(last_s), max(second) + last_part), max(last_s)) AS last_s
  FROM grouped LEFT JOIN (SELECT run_id, max(usual) > 0 AS has_errors FROM since GROUP BY run_id) USING (run_id) GROUP BY run_id, span
), span_seconds AS MATERIALIZED (
  -- one more second follows, in which requests may be in time again
  SELECT *, unnest(range(first_second, last_second + 2))::INTEGER AS second FROM groups
)`;

/**
 * `counts` has the reads and the writes from the first late request of a span to its last, and when the first request after that one was
 * answered in time. Without stored requests, it has those of the span's seconds, but for the edges of a long span.
 */
const COUNTS = `counts AS MATERIALIZED (
  SELECT run_id, span, kind, count(*) FILTER (due_s <= last_s) AS n, count(*) FILTER (due_s <= last_s AND NOT is_in_time) AS late,
    min(done_s) FILTER (due_s > last_s AND is_in_time AND kind = last_kind) AS resumed_s
  FROM (
    SELECT run_id, kind, (due_ns - start_ns) / 1e9 AS due_s, (done_ns - start_ns) / 1e9 AS done_s, floor(due_s)::INTEGER AS second,
      outcome = 'ok' AND coalesce(done_ns - due_ns <= ${IN_TIME_S * 1e9}, true) AS is_in_time
    FROM requests JOIN (FROM periods SEMI JOIN groups USING (run_id)) USING (run_id)
  ) JOIN span_seconds USING (run_id, second) WHERE due_s >= first_s GROUP BY ALL
  UNION ALL
  SELECT run_id, span, kind, sum(n), sum(late), NULL FROM since JOIN span_seconds USING (run_id, second)
  WHERE span_seconds.first_s IS NULL AND second <= last_second AND (last_second - first_second < 2 OR second NOT IN (first_second, last_second))
  GROUP BY ALL
)`;

/**
 * Common table expressions that end with `spans`: the times in which a run was disrupted. A span begins when its first late request was due.
 * It ends when the next request after its last late one is answered, so that a queue and a refusal of the same length are told alike.
 */
export const SPANS_SQL = `${BAD_SECONDS_SQL}, ${PROOF}, ${GROUPS}, ${COUNTS}, spans AS MATERIALIZED (
  SELECT run_id, span, first_second, last_second, has_wait, sent,
    coalesce(if(first_s < first_second + 1, first_s, NULL), if(has_wait AND NOT first_part < 1, first_second, first_second + 1 - first_part)) AS from_s,
    least(duration_s, greatest(
      from_s + if(first_s IS NULL, least(first_part, 1), 0), until_s, silent_until_s,
      coalesce(resumed_s, last_s + gap_s, last_second + last_part),
      if(resumed_s IS NULL AND last_second + 1 >= duration_s, duration_s, NULL)
    )) AS to_s
  FROM groups JOIN periods USING (run_id)
    LEFT JOIN (SELECT run_id, span, min(resumed_s) AS resumed_s FROM counts GROUP BY ALL) USING (run_id, span)
    JOIN (SELECT run_id, (max(second) + 1) / sum(n) AS gap_s FROM cells GROUP BY run_id) USING (run_id)
  -- among errors that also came before the fault, a few bad seconds are chance
  WHERE has_wait OR (run_id, span) IN (
    SELECT (run_id, span) FROM since JOIN span_seconds USING (run_id, second) WHERE second <= last_second GROUP BY run_id, span, kind, usual, n_before
    HAVING sum(late) > if(usual = 0, 0, 2 + least(sum(n) * (1 + usual) / 2, sum(n) * usual + 4 * sqrt(sum(n) * usual * (1 + sum(n) / n_before))))
  )
)`;
