import { counted } from '../common/counted.js';
import { readWriteCounts, type WriteCounts, writeCountsSql } from '../dataset/checked-writes.js';
import { type Duck, literal, runSql } from '../dataset/duck.js';
import type { Row } from '../dataset/schema.js';
import { databaseDescription, databaseLabel, isBuiltIn } from '../vocabulary/databases.js';
import type { RunVerdict } from './judge.js';

export interface WriteCheck extends WriteCounts {
  /** The most common error of the final reads, if some writes are unreadable. */
  readonly readError?: string | undefined;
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
  const rows = runIds.some((id) => counts.get(id)?.unreadable_writes)
    ? await runSql<{ run_id: string; error: string }>(
        duck,
        `SELECT run_id, first(error ORDER BY n DESC, error) AS error FROM (
           SELECT run_id, error, count(*) AS n FROM attempts JOIN load_times USING (run_id)
           WHERE error IS NOT NULL AND intended_ns >= end_ns AND ${runFilter} GROUP BY ALL
         ) GROUP BY run_id`,
      )
    : [];
  const errors = new Map(rows.map(({ run_id, error }) => [run_id, error]));
  return new Map(runIds.map((id) => [id, { ...counts.get(id)!, readError: errors.get(id) }]));
}

/**
 * Adds the second part of a promise to a verdict on the consistency model: that acknowledged writes stay. A run that was to verify its
 * writes, and could not, is not called valid.
 */
export function judgeWrites(verdict: RunVerdict, writes: WriteCheck, run: Row<'runs'> | null): RunVerdict {
  if (verdict.verdict === 'invalid') return verdict;
  const withReason = (reason: string) => [reason, verdict.reason].filter(Boolean).join('; ');
  const unreadable = unreadableWords(writes);
  if (writes.lost_writes > 0) {
    const database = run?.database ?? 'dqlite';
    const stated = run?.may_lose_writes ?? null;
    const mayLoseWrites = stated ?? (isBuiltIn(database) && databaseDescription(database).mayLoseWrites);
    const label = databaseLabel(run ?? {});
    const lost = `lost write: ${counted(writes.lost_writes, 'acknowledged write is', 'acknowledged writes are')} gone or changed`;
    // a scenario that expects no consistency at all expects nothing of its writes either, unless the run states that they stay
    const expectsNothing = stated === null && verdict.expected === 'none';
    if (!mayLoseWrites && !expectsNothing)
      return { ...verdict, verdict: 'invalid', reason: withReason(lost) };
    const told = [mayLoseWrites ? `${lost}, which ${label} allows` : lost, unreadable]
      .filter(Boolean)
      .join('; ');
    return { ...verdict, reason: withReason(told) };
  }
  if (!unreadable) return verdict;
  return { ...verdict, verdict: 'unknown', reason: withReason(unreadable) };
}

function unreadableWords({ unreadable_writes: count, readError }: WriteCheck): string | undefined {
  if (!count) return undefined;
  const cause = readError === undefined ? 'or ran out of time' : `with ${JSON.stringify(readError)}`;
  return `${counted(count, 'acknowledged write is', 'acknowledged writes are')} unreadable: the final reads failed ${cause}`;
}
