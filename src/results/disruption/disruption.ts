import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { isTooLate } from './bad-seconds.js';
import { BACK_FOR_S, MAX_LATE_SHARE } from './rules.js';
import { SPANS_SQL } from './spans.js';

/** A disruption that ends at most this long after its fault was lifted has lasted until then. */
const LIFT_TAKES_S = 2;

/** The share of a kind that was hit in a span. The requests that a closed loop did not send while it waited count too. */
const HITS = `hits AS MATERIALIZED (
  SELECT run_id, span, kind, to_s - from_s AS length_s, greatest(late / nullif(n, 0), waited) AS share, n
  FROM spans JOIN (SELECT DISTINCT run_id, kind FROM since WHERE n > 0 UNION SELECT run_id, kind FROM before WHERE usual <= 0.5) USING (run_id)
    LEFT JOIN counts USING (run_id, span, kind) LEFT JOIN (
      SELECT run_id, span, kind, sum(share) / greatest(any_value(last_second - first_second), count(*)) AS waited FROM (
        SELECT run_id, span, second, first_second, last_second, kinds.kind, max(share) AS share
        FROM waits JOIN span_seconds USING (run_id, second) JOIN (SELECT DISTINCT run_id, kind FROM cells) kinds USING (run_id)
        WHERE coalesce(waits.kind = kinds.kind, true) GROUP BY ALL
      ) GROUP BY ALL
    ) USING (run_id, span, kind)
)`;

const meanHit = (filter: string) =>
  `sum(share * length_s) FILTER (${filter}) / sum(length_s) FILTER (share IS NOT NULL AND ${filter})`;

/**
 * The one rule for “service is back”: the last seconds of the load are good, taken together, and enough requests have passed since the last
 * disruption to show that it is over.
 */
const NOT_BACK = `not_back AS (
  SELECT run_id FROM since JOIN periods USING (run_id) WHERE second >= ceil(duration_s) - ${BACK_FOR_S} GROUP BY run_id, kind, usual, n_before
  HAVING sum(late) > if(usual > 0, 2, 1) AND ${isTooLate('sum(late)', 'sum(n)', 4)}
  UNION SELECT run_id FROM spans JOIN periods USING (run_id) LEFT JOIN depths USING (run_id)
    LEFT JOIN (SELECT run_id, sum(n) AS sent_in_all FROM since GROUP BY run_id) USING (run_id)
  WHERE (has_wait AND to_s > duration_s - ${BACK_FOR_S} * (1 - ${MAX_LATE_SHARE})) OR (to_s >= duration_s AND late_in_all > 1)
    OR (late_in_all >= 5 AND sent_in_all - sent < min_proof)
)`;

/** SQL with a row for each run that has `seconds`: the columns of `impact` that tell for how long it was disrupted, and how deeply. */
export const DISRUPTION_SQL = `
  WITH ${SPANS_SQL}, ${HITS}, ${NOT_BACK}, lengths AS (
    SELECT run_id, sum(to_s - from_s) AS length_s, max(to_s) AS last_s, bool_or(has_wait) AS has_wait FROM spans GROUP BY run_id
  ), shares AS (
    SELECT run_id, ${meanHit("kind = 'read'")} AS reads_hit, ${meanHit("kind = 'write'")} AS writes_hit,
      sum(share * length_s * weight) / sum(length_s * weight) FILTER (share IS NOT NULL) AS requests_hit,
      max(length_s) FILTER (share > 0.5) AS longest_down_s
    FROM hits JOIN (SELECT run_id, kind, sum(n) AS weight FROM cells GROUP BY ALL) USING (run_id, kind) GROUP BY run_id
  ), health AS (
    SELECT run_id, NOT bool_or(is_sick) AND bool_or(is_served) AS is_healthy, bool_and(usual > 0.5) AS was_down FROM before GROUP BY run_id
  ), told AS (
    SELECT *, coalesce(was_down, false) AS is_unknown, run_id NOT IN (FROM not_back) AND NOT is_cut_short AS is_back
    FROM (
      -- a tool may end with its server. If its file ends with the fault, nothing shows that service was back
      SELECT *, workload = '${OWN_WORKLOAD}' AND has_fault AND duration_s - fault_s < 1 AS is_cut_short FROM periods SEMI JOIN cells USING (run_id)
    )
      LEFT JOIN lengths USING (run_id) LEFT JOIN shares USING (run_id) LEFT JOIN health USING (run_id)
      LEFT JOIN (SELECT run_id, lift_s, longest_gap_s FROM recovery) USING (run_id)
  )
  SELECT run_id,
    -- whole seconds tell when a load was silent. The longest gap tells it exactly
    if(is_unknown, NULL, round(greatest(length_s, if(has_wait AND longest_gap_s > 1, longest_gap_s, 0), 0), 6)) AS disruption_s,
    round(reads_hit, 6) AS reads_hit, round(writes_hit, 6) AS writes_hit, round(requests_hit, 6) AS requests_hit,
    if(is_unknown, NULL, round(coalesce(longest_down_s, 0), 6)) AS longest_down_s,
    if(is_back AND NOT is_unknown, round(greatest(last_s - fault_s, 0), 6), NULL) AS back_s,
    is_back AND NOT is_unknown AS recovered,
    if(has_fault, is_healthy, NULL) AS healthy_before,
    coalesce(is_back AND last_s - fault_s BETWEEN lift_s - 0.5 AND lift_s + ${LIFT_TAKES_S} AND length_s > lift_s / 2, false) AS until_lift
  FROM told`;
