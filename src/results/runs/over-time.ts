import { groupBy } from '../../common/group.js';
import { checkedWritesSql } from '../../dataset/checked-writes.js';
import { literal } from '../../dataset/duck.js';
import type { RequestKind } from '../../vocabulary/attempts.js';
import { LATE_SECONDS_SQL } from '../core/late-seconds.js';
import { cached, type Queryable } from '../core/query.js';
import { impactByRun } from '../derived/impacts.js';
import { STORED_HEAT } from '../latency-heat.js';
import { isHarmlessSql } from './request-points.js';
import type { Mark } from './run.js';

export interface RunEvent extends Mark {
  fault_no: number | null;
  detail: string | null;
}

export interface TimedRequest {
  due_s: number;
  /** Latency from when the request was due; null if it did not succeed. */
  wait_ms: number | null;
  kind: RequestKind;
  outcome: string;
  reason: string | null;
}

/** All that a dataset knows of the course of one run. Times count from the start of its load. */
export interface RunOverTime {
  events: RunEvent[];
  /** In the order in which they were due. */
  requests: TimedRequest[];
  /** How many requests the dataset has of the run, and how many of them are harmless (see `isHarmlessSql`), and so not in `requests`. */
  stored: number;
  harmless: number;
  lost: { due_s: number; wait_ms: number }[];
  /** Only if the dataset lacks the requests. */
  heat: Record<'time_s' | 'width_s' | 'from_ms' | 'to_ms' | 'operations', number>[];
  /** Only for an open loop: the seconds whose shares add up to the downtime. */
  late: Record<'second' | 'length_s' | 'late_share', number>[];
}

/** Thinning keeps every request that did not succeed in time, and so many of the slowest others. */
export const KEPT_SLOWEST = 500;
const IN_TIME_MS = 1000;
/** Of the rest, it keeps the slowest in each cell of a grid. A column of the grid has about so many cells with a request. */
const POINTS_PER_COLUMN = 25;
const ROWS_PER_DECADE = 8;

const IS_CHOSEN = `run_id IN (SELECT unnest(from_json($runs, '["VARCHAR"]')))`;

/** How many requests the dataset has of each run, without the runs of which it has none. */
export const storedRequests = cached(async (data): Promise<ReadonlyMap<string, number>> => {
  const rows = await data.query<{ run_id: string; n: number }>(
    'SELECT run_id, count(*)::DOUBLE AS n FROM requests SEMI JOIN runs USING (run_id) GROUP BY run_id',
  );
  return new Map(rows.map(({ run_id, n }) => [run_id, n]));
});

/**
 * Returns the course of each of these runs. It asks for all at once, because a query for one run takes nearly as long.
 * @param maxRequests a run with more requests is thinned
 */
export async function runsOverTime(
  data: Queryable,
  runIds: readonly string[],
  maxRequests: number,
): Promise<RunOverTime[]> {
  const [stored, impacts] = [await storedRequests(data), await impactByRun(data)];
  const rowsOf = async <R extends object>(sql: string, isWanted = (_id: string): unknown => true) => {
    const ids = runIds.filter(isWanted);
    const rows =
      ids.length > 0 ? await data.query<R & { run_id: string }>(sql, { runs: JSON.stringify(ids) }) : [];
    return groupBy(rows, ({ run_id }) => run_id);
  };
  // if a leader was missed and seen in the same instant, it leads afterwards
  const events = await rowsOf<RunEvent>(
    `SELECT run_id, (time_ns - start_ns)::DOUBLE / 1e9 AS time_s, event, fault_no, node, detail
     FROM events JOIN load_times USING (run_id) WHERE ${IS_CHOSEN} ORDER BY time_ns, event, node NULLS FIRST, detail`,
  );
  const counts = await rowsOf<Counts>(COUNTS_SQL, (id) => stored.has(id));
  const requests = await rowsOf<TimedRequest>(thinnedSql([...counts.values()].flat(), maxRequests), (id) =>
    counts.has(id),
  );
  const lost = await rowsOf<RunOverTime['lost'][number]>(
    `SELECT run_id, (due_ns - start_ns) / 1e9 AS due_s, (done_ns - due_ns) / 1e6 AS wait_ms
     FROM (${checkedWritesSql(IS_CHOSEN)}) JOIN load_times USING (run_id) WHERE status = 'lost' ORDER BY ALL`,
    (id) => stored.has(id) && impacts.get(id)?.lost_writes,
  );
  const heat = await rowsOf<RunOverTime['heat'][number]>(
    `SELECT run_id, time_s, width_s, from_ms, to_ms, operations::DOUBLE AS operations FROM ${STORED_HEAT}
     WHERE ${IS_CHOSEN} ORDER BY run_id, from_ms, time_s`,
    (id) => !stored.has(id),
  );
  const late = await rowsOf<RunOverTime['late'][number]>(
    `SELECT run_id, second, length_s, late_share FROM (${LATE_SECONDS_SQL}) WHERE late_share > 0 AND ${IS_CHOSEN} ORDER BY ALL`,
    (id) => impacts.get(id)?.downtime_s,
  );
  return runIds.map((id) => ({
    events: events.get(id) ?? [],
    requests: requests.get(id) ?? [],
    stored: stored.get(id) ?? 0,
    harmless: counts.get(id)?.[0]?.harmless ?? 0,
    lost: lost.get(id) ?? [],
    heat: heat.get(id) ?? [],
    late: late.get(id) ?? [],
  }));
}

const WAITS_SQL = `
  SELECT run_id, duration_s, due_s, if(outcome = 'ok', greatest(latency_ms, 0.001), NULL) AS wait_ms, kind, outcome, reason,
    (${isHarmlessSql('due_s', 'duration_s')}) IS TRUE AS is_harmless
  FROM requests JOIN runs USING (run_id) WHERE ${IS_CHOSEN}`;

const IS_DRAWN = 'NOT is_harmless AND due_s IS NOT NULL';

interface Counts {
  run_id: string;
  harmless: number;
  drawn: number;
  /** The shortest of the `KEPT_SLOWEST` longest waits that were in time. */
  slow_ms: number | null;
}

const COUNTS_SQL = `
  SELECT run_id, (count(*) FILTER (is_harmless))::DOUBLE AS harmless, (count(*) FILTER (${IS_DRAWN}))::DOUBLE AS drawn,
    list_min(max(wait_ms, ${KEPT_SLOWEST}) FILTER (${IS_DRAWN} AND wait_ms <= ${IN_TIME_MS})) AS slow_ms
  FROM (${WAITS_SQL}) GROUP BY run_id`;

/** The rows of each column are shifted, or the slowest requests of the cells would form stripes. */
function thinnedSql(counts: readonly Counts[], maxRequests: number): string {
  const column = `floor(due_s / duration_s * ${Math.ceil(maxRequests / POINTS_PER_COLUMN)})`;
  const limits = counts.map(
    ({ run_id, drawn, slow_ms }) =>
      `(${literal(run_id)}, '${drawn <= maxRequests ? 0 : (slow_ms ?? 0)}'::DOUBLE)`,
  );
  // Kept requests are groups of their own, because DuckDB would hold all requests in memory if the query read them twice
  return `
    WITH cells AS (
      SELECT run_id, kind, outcome, reason, max(struct_pack(wait_ms, due_s)) AS slowest, if(is_kept, count(*), 1) AS copies FROM (
        SELECT *, wait_ms IS NULL OR wait_ms > slow_ms AS is_kept
        FROM (${WAITS_SQL}) JOIN (VALUES ${limits.join(', ')}) limits (run_id, slow_ms) USING (run_id) WHERE ${IS_DRAWN}
      )
      GROUP BY run_id, kind, outcome, reason, is_kept, if(is_kept, due_s, ${column}),
        if(is_kept, wait_ms, floor(log10(wait_ms) * ${ROWS_PER_DECADE} + ${column} * 0.618))
    )
    SELECT run_id, slowest.due_s, slowest.wait_ms, kind, outcome, reason FROM (SELECT *, unnest(range(copies)) FROM cells) ORDER BY ALL`;
}
