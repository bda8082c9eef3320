import { groupBy } from '../../common/group.js';
import { appendRows, createTable } from '../../dataset/append.js';
import { batchesOf } from '../../dataset/batches.js';
import { type Catalog, hasRows } from '../../dataset/catalog.js';
import { KEYED_ATTEMPTS, writeCountsSql } from '../../dataset/checked-writes.js';
import { type RequestArrays, startReadingRequests } from '../../dataset/request-arrays.js';
import { runId } from '../../dataset/schema.js';
import type { Digest, RunRequests } from '../core/digest.js';
import { DEFAULT_LATENESS, type Lateness, lateAfterNsOf } from '../core/lateness.js';
import { LEADER_CHANGES_SQL } from '../core/leaders.js';
import type { Result } from '../core/result.js';
import { EACH_FAULT } from '../outage/each-fault.js';
import { OUTAGE } from '../outage/outage.js';
import { createSeriesSummary, SERIES_SUMMARY } from '../series/summary-table.js';
import { RESULT_TABLES } from './tables.js';

const digestsOf = (results: readonly Result[]): Digest<object>[] => [
  ...new Set(results.flatMap(({ digests = [] }) => digests)),
];

/** Whoever needs one of these usually needs all, so they share one pass over the requests. */
const USUAL_DIGESTS = digestsOf(RESULT_TABLES.filter(({ replacesRequests }) => !replacesRequests));

/** Declares the tables that the SQL of results reads in place of the requests. */
export function declareDigests(catalog: Catalog, lateness = DEFAULT_LATENESS): void {
  const created = new Set<Digest<object>>();
  for (const digest of [...digestsOf(RESULT_TABLES), EACH_FAULT])
    catalog.declareHelper(digest.name, async () => {
      if (created.has(digest)) return;
      // a dataset that stores all results but `outage_intervals` needs no other digest
      const isAlone = digest === OUTAGE || !USUAL_DIGESTS.includes(digest);
      const missing = isAlone ? [digest] : USUAL_DIGESTS.filter((usual) => !created.has(usual));
      await createDigests(catalog, missing, lateness);
      for (const done of missing) created.add(done);
    });
  catalog.declare(SERIES_SUMMARY.name, createSeriesSummary);
  catalog.declareHelper('digest_writes', createWriteCounts);
  catalog.declareHelper('digest_leaders', (earlier) =>
    earlier.query(`CREATE TABLE digest_leaders AS ${LEADER_CHANGES_SQL}`),
  );
}

type RunFacts = Omit<RunRequests, 'kinds' | 'scratch' | 'lateAfterNs'> & { run_id: string; end_ns: bigint };

const RUN_FACTS_SQL = `
  SELECT run_id, workload, arrivals, fault, status, duration_s, start_ns, end_ns, (end_ns - start_ns)::DOUBLE AS "endNs",
    (fault_ns - start_ns)::DOUBLE AS "faultNs", (lift_ns - start_ns)::DOUBLE AS "liftNs"
  FROM runs JOIN load_times USING (run_id)`;

/** About so many requests fit into the buffer that `makeResults` gives a query. */
const DIGEST_BATCH_ROWS = 800_000;

async function createDigests(
  catalog: Catalog,
  digests: readonly Digest<object>[],
  lateness: Lateness,
): Promise<void> {
  const { duck } = catalog;
  const allRuns = await catalog.query<RunFacts>(RUN_FACTS_SQL);
  const tables = [];
  for (const digest of digests) {
    const columns = [runId, ...digest.columns];
    await createTable(duck, { columns }, digest.name);
    const inputs =
      digest.inputs && allRuns.length > 0 ? await catalog.query<{ run_id: string }>(digest.inputs) : [];
    tables.push({ digest, columns, inputs: groupBy(inputs, ({ run_id }) => run_id) });
  }
  const sources = '(SELECT run_id FROM operations UNION ALL SELECT run_id FROM attempts)';
  const batches = (await batchesOf(catalog, sources, DIGEST_BATCH_ROWS)).flatMap(({ rows, filter }) => {
    const runs = allRuns
      .filter(({ run_id }) => rows.has(run_id))
      .map((run) => ({ ...run, capacity: rows.get(run.run_id) ?? 0 }));
    return runs.length > 0 ? { runs, filter } : [];
  });
  // each batch is summed up while DuckDB reads the next
  let previous: ReadRun[] = [];
  for (const batch of [...batches, undefined]) {
    const finishReading = batch && (await startReadingRequests(duck, batch.runs, batch.filter));
    const summed = tables.map((table) => ({ ...table, rows: digestRows(table, previous) }));
    const spare = previous.splice(0).flatMap(({ kinds }) => kinds);
    if (batch && finishReading) previous = withRequests(batch.runs, await finishReading(spare), lateness);
    for (const { digest, columns, rows } of summed) await appendRows(duck, { columns }, digest.name, rows);
  }
}

type ReadRun = RunRequests & { run_id: string };

function withRequests(
  runs: readonly (RunFacts & { capacity: number })[],
  requests: readonly RequestArrays[][],
  lateness: Lateness,
): ReadRun[] {
  const scratch = new Float64Array(runs.reduce((most, { capacity }) => Math.max(most, capacity), 0));
  return runs.map(({ capacity, ...facts }, i) => {
    const kinds = requests[i] ?? [];
    const lateAfterNs = lateAfterNsOf(lateness, kinds, facts.faultNs);
    return { ...facts, lateAfterNs, kinds, scratch: scratch.subarray(0, capacity) };
  });
}

function digestRows(
  { digest, inputs }: { digest: Digest<object>; inputs: ReadonlyMap<string, object[]> },
  runs: readonly ReadRun[],
): object[] {
  return runs.flatMap(({ run_id, ...run }) =>
    digest.rowsOf(run, inputs.get(run_id) ?? []).map((row) => Object.assign(row, { run_id })),
  );
}

async function createWriteCounts(catalog: Catalog): Promise<void> {
  await catalog.query(
    'CREATE OR REPLACE TABLE digest_writes (run_id VARCHAR, verified_writes INTEGER, lost_writes INTEGER, unverified_writes INTEGER, unreadable_writes INTEGER, abandoned_writes INTEGER)',
  );
  for (const { filter } of await batchesOf(catalog, KEYED_ATTEMPTS)) {
    const hasLists = await hasRows(catalog, `attempts WHERE op IN ('append', 'txn') AND ${filter}`);
    await catalog.query(`INSERT INTO digest_writes BY NAME ${writeCountsSql(filter, hasLists)}`);
  }
}
