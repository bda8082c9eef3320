import { counted } from '../common/counted.js';
import { readWriteCounts, type WriteCounts, writeCountsSql } from '../dataset/checked-writes.js';
import { type Duck, literal, runSql } from '../dataset/duck.js';
import type { Row } from '../dataset/schema.js';
import { databaseDescription, databaseLabel, isBuiltIn } from '../vocabulary/databases.js';
import type { RunVerdict } from './judge.js';

export interface WriteCheck extends WriteCounts {
  /** For a run with `final_reads`: how many keys have an acknowledged write, and were not read successfully after the load. */
  readonly unreadKeys: number;
}

/**
 * Counts what became of the acknowledged writes of each run. `runIds` must be sorted.
 * @param knownCounts by run; they save the slowest query
 */
export async function checkWrites(
  duck: Duck,
  runIds: readonly string[],
  knownCounts?: ReadonlyMap<string, WriteCounts>,
): Promise<Map<string, WriteCheck>> {
  const runFilter = `run_id BETWEEN ${literal(runIds[0]!)} AND ${literal(runIds.at(-1)!)}`;
  const counts = runIds.every((id) => knownCounts?.has(id))
    ? knownCounts!
    : await readWriteCounts(duck, writeCountsSql(runFilter));
  const rows = await runSql<{ run_id: string; keys: number }>(
    duck,
    `WITH successes AS NOT MATERIALIZED (
       SELECT run_id, op, key, argument, result, intended_ns >= end_ns AS is_final FROM attempts JOIN load_times USING (run_id)
       WHERE outcome = 'ok' AND ${runFilter} AND run_id IN (SELECT run_id FROM runs WHERE (client_settings ->> 'final_reads') = 'true')
     )
     SELECT run_id, count(*)::INTEGER AS keys FROM (
       (SELECT run_id, key FROM successes WHERE op IN ('write', 'append') OR op = 'cas' AND result = 'true'
        UNION SELECT run_id, (step ->> 1)::INTEGER FROM (SELECT run_id, unnest(argument -> '$[*]') AS step FROM successes WHERE op = 'txn')
        WHERE (step ->> 0) = 'append')
       EXCEPT SELECT run_id, key FROM successes WHERE is_final
     ) GROUP BY run_id`,
  );
  const unreadKeys = new Map(rows.map(({ run_id, keys }) => [run_id, keys]));
  return new Map(runIds.map((id) => [id, { ...counts.get(id)!, unreadKeys: unreadKeys.get(id) ?? 0 }]));
}

/**
 * Adds the second part of a promise to a verdict on the consistency model: that acknowledged writes stay. A run that was to verify its
 * writes, and could not, is not called valid.
 */
export function judgeWrites(verdict: RunVerdict, writes: WriteCheck, run: Row<'runs'> | null): RunVerdict {
  if (verdict.verdict === 'invalid') return verdict;
  const withReason = (reason: string) => [reason, verdict.reason].filter(Boolean).join('; ');
  if (writes.lost_writes > 0) {
    const database = run?.database ?? 'dqlite';
    const stated = run?.may_lose_writes ?? null;
    const mayLoseWrites = stated ?? (isBuiltIn(database) && databaseDescription(database).mayLoseWrites);
    const label = databaseLabel(run ?? {});
    const lost = `lost write: ${counted(writes.lost_writes, 'acknowledged write is', 'acknowledged writes are')} gone`;
    // a scenario that expects no consistency at all expects nothing of its writes either, unless the run states that they stay
    const expectsNothing = stated === null && verdict.expected === 'none';
    if (!mayLoseWrites && !expectsNothing)
      return { ...verdict, verdict: 'invalid', reason: withReason(lost) };
    return { ...verdict, reason: withReason(mayLoseWrites ? `${lost}, which ${label} allows` : lost) };
  }
  if (writes.unreadKeys === 0 || verdict.verdict === 'unknown') return verdict;
  const reason = `the final reads failed or ran out of time, so ${counted(writes.unreadKeys, 'written key was', 'written keys were')} not verified`;
  return { ...verdict, verdict: 'unknown', reason: withReason(reason) };
}
