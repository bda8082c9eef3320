// Up to release 0.5.0, the window of a fault had its planned length. It could overrun the lift, and count the backlog that drains then.

import { createTable } from '../dataset/append.js';
import { type Catalog, hasRows } from '../dataset/catalog.js';
import { FAULT_ENDS } from '../results/core/fault-ends.js';
import { type Result, rowsSql } from '../results/core/result.js';
import { RESULTS } from '../results/index.js';
import { withSilentSeconds } from '../results/seconds.js';
import { serviceLevels } from '../results/service-levels.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { TRANSLATED_VERSION } from './translated.js';

/** From this version of `service_levels` on, a window ends with the lift. */
const CORRECT_VERSION = 2;

/** A row without requests stays as it is if the overrun can explain at most this fraction of its throughput. */
const MAX_ERROR = 0.05;

/** A lift takes time to have an effect. A window that ended this soon after it began, and before it was complete, stays too. */
const LIFT_DELAY_S = 0.01;

const KEY = serviceLevels.key.join(', ');
const HAS_REQUESTS = 'run_id IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts)';
const DUE_COUNTS = ['offered', 'ok', 'fail', 'unknown', 'dropped', 'within_100ms', 'within_1s'];

const overrunsSql = (levels: string) => `
  SELECT levels.*, greatest(fault_ns - start_ns, 0) / 1e9 AS fault_s, fault_end_ns / 1e9 AS fault_end_s,
    (least(fault_ns + ((to_s - from_s) * 1e9)::BIGINT, end_ns) - start_ns - fault_end_ns) / 1e9 AS overrun_s
  FROM (${levels}) levels JOIN (${FAULT_ENDS}) USING (run_id, from_s, to_s) JOIN load_times USING (run_id)
  WHERE definition < ${CORRECT_VERSION} AND overrun_s > 0
    -- the oldest windows of the 2022 benchmark did end at the lift
    AND (offered IS NULL AND abs(levels.seconds - (lift_ns - fault_ns) / 1e9) < 1e-6) IS NOT TRUE`;

/** A value that a converted row lacks stays null, because the other trials and the baseline lack it too. */
const recomputedValues = serviceLevels.columns.map(
  ({ name }) =>
    `if(kept.definition = ${TRANSLATED_VERSION} AND kept."${name}" IS NULL, NULL, computed."${name}") AS "${name}"`,
);

const FROM_REQUESTS = `
  SELECT ${recomputedValues.join(', ')} FROM (${rowsSql(serviceLevels)}) computed JOIN overrun_windows kept USING (${KEY})`;

/**
 * Selects the rows whose throughput may be too high. Two things limit the extra responses in an overrun: what the workers complete at
 * their normal latency, and in an open loop, the requests that can have been waiting.
 */
const doubtfulSql = (seconds: string) => `
  WITH normal AS (
    SELECT run_id, kind, max(n) AS successes,
      coalesce(min(latency_ns) FILTER (share = 0.5 AND part IN ('before', 'after')), min(latency_ns)) / 1e9 AS latency_s
    FROM (SELECT *, coalesce(since_sent_ns, since_due_ns) AS latency_ns FROM latencies) GROUP BY ALL
  ), capacities AS ( -- the workers of a closed loop keep their mix of operation types, but a backlog may be all of one type
    SELECT run_id, kind, if(arrivals = 'closed', successes / sum(successes) OVER run, 1) * workers AS busy_workers,
      if(arrivals = 'closed', min(latency_s) OVER run, latency_s) AS latency_s
    FROM normal JOIN runs USING (run_id) WINDOW run AS (PARTITION BY run_id)
  ), backlogs AS (
    SELECT run_id, kind, sum(counts.ok - if(second + 2 <= fault_end_s, counts.within_1s, counts.within_100ms)) AS backlog
    FROM (${seconds}) counts JOIN overrun_windows USING (run_id, kind) WHERE second < fault_end_s GROUP BY ALL
  )
  SELECT kept.* FROM overrun_windows kept JOIN runs USING (run_id) JOIN load_times USING (run_id)
    LEFT JOIN capacities USING (run_id, kind) LEFT JOIN backlogs USING (run_id, kind)
  WHERE served > 0 AND (overrun_s > ${LIFT_DELAY_S} OR fault_end_s + overrun_s > (lift_ns - start_ns) / 1e9)
    AND (overrun_s > ${MAX_ERROR} * kept.seconds OR ${MAX_ERROR} * served < least(
      served,
      busy_workers * (1 + overrun_s / latency_s) - served * overrun_s / kept.seconds,
      if(arrivals = 'open', backlog + (offered - served) * overrun_s / kept.seconds, NULL)
    ))`;

/** Counts the whole seconds within the fault. Without such counts, `served` is withdrawn. The mean latency is of the same responses. */
const fromSecondsSql = (seconds: string) => `
  WITH doubtful AS (FROM (${doubtfulSql(seconds)}) ANTI JOIN corrected_windows USING (${KEY})), recounted AS (
    SELECT run_id, kind, count(*) AS length_s, sum(counts.served) AS served,
      ${DUE_COUNTS.map((name) => `sum(counts.${name}) AS ${name}`).join(', ')}
    FROM (${seconds}) counts JOIN doubtful USING (run_id, kind)
    WHERE second >= greatest(fault_s, fault_end_s + overrun_s - doubtful.seconds - 1e-6) AND second + 1 <= fault_end_s
      AND counts.served IS NOT NULL
    GROUP BY ALL
  )
  SELECT doubtful.* EXCLUDE (fault_s, fault_end_s, overrun_s) REPLACE (
    ${DUE_COUNTS.map((name) => `coalesce(recounted.${name}, doubtful.${name}) AS ${name}`).join(', ')},
    coalesce(length_s, doubtful.seconds) AS seconds, recounted.served AS served, NULL AS mean_ms, ${CORRECT_VERSION} AS definition
  ) FROM doubtful LEFT JOIN recounted USING (run_id, kind)`;

/**
 * Declares the table `corrected_windows`, whose rows replace those of `service_levels` that overran the lift.
 * @param sourceOf returns SQL for the uncorrected rows of a result
 */
export function declareCorrectedWindows(
  catalog: Catalog,
  sourceOf: (result: Result) => Promise<string>,
): void {
  catalog.declareHelper('overrun_windows', async (earlier) =>
    earlier.query(`CREATE TABLE overrun_windows AS ${overrunsSql(await sourceOf(serviceLevels))}`),
  );
  catalog.declareHelper('corrected_windows', async (earlier) => {
    await createTable(earlier.duck, serviceLevels, 'corrected_windows');
    const insert = (rows: string) => earlier.query(`INSERT INTO corrected_windows BY NAME ${rows}`);
    const mayOverrun = await hasRows(
      earlier,
      `load_times JOIN runs USING (run_id) WHERE fault <> '${NO_FAULT}'`,
    );
    if (!mayOverrun || !(await hasRows(earlier, 'overrun_windows'))) return;
    // naming the digest makes it read all requests
    if (await hasRows(earlier, `overrun_windows WHERE ${HAS_REQUESTS}`)) await insert(FROM_REQUESTS);
    await insert(fromSecondsSql(withSilentSeconds(await sourceOf(RESULTS.seconds))));
  });
}

export async function withCorrectedWindows(catalog: Catalog, levels: string): Promise<string> {
  if (!(await hasRows(catalog, 'corrected_windows'))) return `FROM (${levels}) ORDER BY ${KEY}`;
  return `FROM (${levels}) ANTI JOIN corrected_windows USING (${KEY}) UNION ALL BY NAME FROM corrected_windows ORDER BY ${KEY}`;
}
