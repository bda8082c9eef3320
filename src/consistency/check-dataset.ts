import { groupBy } from '../common/group.js';
import type { WriteCounts } from '../dataset/checked-writes.js';
import { settingsForDatasets } from '../dataset/define-tables.js';
import { type Duck, literal, openDuck, runSql } from '../dataset/duck.js';
import { LOAD_TIMES_SQL } from '../dataset/requests.js';
import { type Row, TABLES } from '../dataset/schema.js';
import { defineTable } from '../dataset/views.js';
import { type JudgeOptions, judgeRun, type RunVerdict } from './judge.js';
import { type RunWithAttempts, readRunAttempts, runsWithAttempts } from './read-attempts.js';
import { checkWrites, judgeWrites } from './writes.js';

export interface CheckedRun extends RunVerdict {
  readonly run_id: string;
  /** When the first operation was due, in ns of Unix time. The times in `witness` are relative to this. */
  readonly first_ns: bigint;
  /** The run's row in the table `runs`; null if there is none. */
  readonly runRow: Row<'runs'> | null;
  readonly writes: WriteCounts;
}

/** Yields the verdict on each run of a dataset. If `run` is given, only that run is checked. */
export async function* checkDataset(folder: string, run?: string, options: JudgeOptions = {}) {
  using duck = await openDuck(settingsForDatasets(folder));
  const runs = await runsWithAttempts(duck, folder, run);
  for (const table of [TABLES.runs, TABLES.events, TABLES.operations]) await defineTable(duck, folder, table);
  await duck.connection.run(`CREATE VIEW load_times AS ${LOAD_TIMES_SQL}`);
  yield* checkRuns(duck, runs, options);
}

/** Yields the verdict on these runs of a DuckDB that has the tables of their dataset, and `load_times`. Missing `writeCounts` are computed. */
export async function* checkRuns(
  duck: Duck,
  runs: readonly RunWithAttempts[],
  options: JudgeOptions,
  writeCounts?: ReadonlyMap<string, WriteCounts>,
) {
  const runRows = await runSql<Row<'runs'>>(duck, 'from runs');
  const runRowsById = new Map(runRows.map((row) => [row.run_id, row]));
  for (const batchRuns of groupBy(runs, ({ batch }) => batch).values()) {
    const runIds = batchRuns.map(({ run_id }) => run_id);
    const unproven = options.view === 'operations' ? undefined : await findUnprovenKeys(duck, runIds);
    const writeChecks = await checkWrites(duck, runIds, writeCounts);
    for (const batchRun of batchRuns) {
      const { run_id, first_ns } = batchRun;
      const runRow = runRowsById.get(run_id) ?? null;
      const { keys, hasProvenOperations } = unproven?.get(run_id) ?? {};
      const rows = keys?.length === 0 ? [] : await readRunAttempts(duck, batchRun, keys);
      const verdict = judgeRun(rows, {
        expected: runRow?.consistency_expected,
        hasProvenOperations,
        ...options,
      });
      const { readError, ...writes } = writeChecks.get(run_id)!;
      yield {
        run_id,
        runRow,
        first_ns,
        writes,
        ...judgeWrites(verdict, { readError, ...writes }, runRow),
      } satisfies CheckedRun;
    }
  }
}

interface UnprovenKeys {
  /** The keys of the registers and lists that still need a check. Null stands for all transactions, whose column `key` is null. */
  readonly keys: readonly (number | null)[];
  /** Whether the query proved any operation linearizable. `judgeRun` needs to be told, because it only gets the rows of `keys`. */
  readonly hasProvenOperations: boolean;
}

/**
 * Finds the registers and lists that must be checked operation by operation. `runIds` must be sorted. The query proves the other registers
 * linearizable, as registers/zones.ts does. For each value, take its write and its reads. If the earliest `done_ns` comes before the latest
 * `sent_ns`, the register must have held the value for all the time between the two, and no other value can fall into that time. Otherwise,
 * the register need only have held the value for one moment between the two. Both kinds of span are called zones. The proof does not work
 * for a register with a compare-and-set, a value written twice, or the answer “no such table”.
 */
async function findUnprovenKeys(duck: Duck, runIds: readonly string[]): Promise<Map<string, UnprovenKeys>> {
  const rows = await runSql<UnprovenKeys & { run_id: string }>(
    duck,
    `with accesses as (
       select run_id, key, op, sent_ns, if(outcome = 'ok', done_ns, null) as done_ns,
         case when op = 'read' and outcome = 'ok' then result
           when op = 'write' and outcome in ('ok', 'unknown') then argument end as value,
         op in ('read', 'write') and not coalesce(contains(error, 'no such table: '), false) as is_supported
       from attempts where run_id between ${literal(runIds[0]!)} and ${literal(runIds.at(-1)!)}),
     zones as (
       select run_id, key, value,
         bool_and(is_supported)
           and (value is null or count_if(op = 'write') = if(value = 'null', 0, 1))
           and coalesce(min(sent_ns) filter (op = 'write') <= min(done_ns) filter (op = 'read'), true) as is_well_formed,
         if(value = 'null', -1, min(done_ns)) as start_ns,
         max(sent_ns) as end_ns, count(done_ns) > 0 as has_success
       from accesses group by run_id, key, value),
     ordered_zones as (
       select *, max(end_ns) filter (start_ns < end_ns) over (
           partition by run_id, key order by least(start_ns, end_ns) rows between unbounded preceding and 1 preceding
         ) as earlier_zones_end_ns
       from zones),
     per_key as (
       select run_id, key, bool_or(value is not null and has_success) as has_operations,
         bool_and(is_well_formed and coalesce(earlier_zones_end_ns <= start_ns, true)) as is_linearizable
       from ordered_zones group by run_id, key)
     select run_id, coalesce(list(key) filter (not is_linearizable), []) as keys,
       bool_or(is_linearizable and has_operations) as hasProvenOperations
     from per_key group by run_id`,
  );
  return new Map(rows.map(({ run_id, ...unproven }) => [run_id, unproven]));
}
